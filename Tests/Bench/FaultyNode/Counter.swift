/// A counter in which each node owns one part, and sends it to its peers whenever it changes.
///
/// Without a fault it is correct as long as no message is lost or reordered. The fault affects one in ten
/// nonzero adds.
struct Counter {
  let fault: Fault
  private(set) var own = 0
  private var others: [String: Int] = [:]
  private var addCount = 0

  init(fault: Fault) { self.fault = fault }

  mutating func add(_ delta: Int) {
    if delta != 0 { addCount += 1 }
    let isFaulty = delta != 0 && addCount % 10 == 0
    switch fault {
    case .loseAdd where isFaulty: break
    case .addTwice where isFaulty: own += 2 * delta
    default: own += delta
    }
  }

  /// Stores the part of another node.
  mutating func receive(_ part: Int, of node: String) { others[node] = part }

  /// The result of a read.
  func value(isFaultyReplica: Bool) -> Int {
    if fault == .staleCounter, isFaultyReplica { return 0 }
    return own + others.values.reduce(0, +)
  }
}
