/// A counter of which each node keeps its own part, and tells it to all others whenever it changes;
/// without faults of its own it is right as long as no message is lost or overtaken.
///
/// Of the adds that are not of 0, one in ten suffers the fault.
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

  /// Takes the part of another node.
  mutating func hear(_ part: Int, of node: String) { others[node] = part }

  /// What a read shows.
  func value(isOddOne: Bool) -> Int {
    if fault == .staleCounter, isOddOne { return 0 }
    return own + others.values.reduce(0, +)
  }
}
