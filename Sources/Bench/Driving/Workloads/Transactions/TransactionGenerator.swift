import Platform

/// A micro-operation of a generated transaction: a read or a write.
struct PlannedStep: Equatable, Sendable {
  let key: Int32
  /// What is written; 0 for a read.
  let value: Int32

  var isWrite: Bool { value != 0 }
}

/// Generates transactions like `elle.txn/wr-txns`, with uniformly distributed lengths and half of the steps
/// writes.
///
/// If a write selects a key that has reached its maximum of writes, a fresh key replaces it and the step is
/// redrawn.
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
