import Platform

/// A read or a write that a client is to ask for.
struct PlannedStep: Equatable, Sendable {
  let key: Int32
  /// What is written; 0 for a read.
  let value: Int32

  var isWrite: Bool { value != 0 }
}

/// Draws transactions as `elle.txn/wr-txns` does: of any length up to the greatest alike, half reads and
/// half writes.
///
/// A write that falls on a key which has had all of its writes is drawn again, once a fresh key has taken
/// that one's place.
struct TransactionGenerator: Sendable {
  private var random: SplitMix64
  private(set) var keys: LiveKeys
  private let lengthMax: UInt64

  init(lengthMax: Int, _ keys: KeyOptions, seed: UInt64) {
    random = SplitMix64(seed: seed)
    self.keys = LiveKeys(keys)
    self.lengthMax = UInt64(lengthMax)
  }

  mutating func next() -> [PlannedStep] {
    let length = 1 + Int(random.next().multipliedFullWidth(by: lengthMax).high)
    var steps: [PlannedStep] = []
    steps.reserveCapacity(length)
    while steps.count < length {
      let isWrite = random.next() >> 63 == 1
      let place = keys.drawPlace(&random)
      if isWrite, keys.replaceIfFull(at: place) { continue }
      let value = isWrite ? keys.nextValue(at: place) : 0
      steps.append(
        PlannedStep(
          key: Int32(truncatingIfNeeded: keys.names[place]),
          value: Int32(truncatingIfNeeded: value)))
    }
    return steps
  }
}
