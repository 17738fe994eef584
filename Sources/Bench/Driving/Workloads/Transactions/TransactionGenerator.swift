import MKPlatform

/// Generates transactions like `elle.txn/wr-txns`, with uniformly distributed lengths and half of the steps
/// writes.
///
/// If a write selects a key that has reached its maximum of writes, a fresh key replaces it and the step is
/// redrawn.
struct TransactionGenerator: Sendable {
  typealias Step = TransactionWorkload.Step

  private var random: SplitMix64
  private(set) var keys: LiveKeys
  private let lengthMax: UInt64

  init(lengthMax: Int, _ keys: KeyOptions, seed: UInt64) {
    random = SplitMix64(seed: seed)
    self.keys = LiveKeys(keys)
    self.lengthMax = UInt64(lengthMax)
  }

  mutating func next() -> [Step] {
    let length = 1 + Int(random.next().multipliedFullWidth(by: lengthMax).high)
    var steps: [Step] = []
    steps.reserveCapacity(length)
    while steps.count < length {
      let isWrite = random.next() >> 63 == 1
      let index: Int = keys.drawIndex(&random)
      if isWrite, keys.replaceIfFull(at: index) { continue }
      let value: UInt32? = isWrite ? UInt32(keys.nextValue(at: index)) : nil
      steps.append(Step(key: Int64(keys.names[index]), value: value))
    }
    return steps
  }
}
