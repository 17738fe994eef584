import MKPlatform

/// Samples random loss, duplication and reordering of messages between nodes, none of which Maelstrom
/// injects.
struct LinkFaults {
  /// The faults that apply to one message.
  struct Fate: Equatable {
    var isLost = false
    /// The extra delay before the message is sent, in nanoseconds.
    var holdBack: UInt64 = 0
    /// The delay before a duplicate is sent; `nil` if the message is not duplicated.
    var copyHoldBack: UInt64?
  }

  /// A message is held back by up to twice the mean latency, or twice this time if that is longer, so
  /// that others can overtake it.
  static let holdBackMilliseconds = 5.0

  private let loss: Chance
  private let duplication: Chance
  private let reordering: Chance
  private let holdBackMax: Double
  private let isDisabled: Bool
  private var lossRandom: SplitMix64
  private var duplicationRandom: SplitMix64
  private var reorderingRandom: SplitMix64

  init(_ options: NetworkOptions, seeds: inout SplitMix64) {
    loss = Chance(options.loss)
    duplication = Chance(options.duplication)
    reordering = Chance(options.reordering)
    holdBackMax = 2 * max(options.latency, Self.holdBackMilliseconds) / 1_000
    isDisabled = options.loss == 0 && options.duplication == 0 && options.reordering == 0
    lossRandom = SplitMix64(seed: seeds.next())
    duplicationRandom = SplitMix64(seed: seeds.next())
    reorderingRandom = SplitMix64(seed: seeds.next())
  }

  mutating func next() -> Fate {
    var fate = Fate()
    guard !isDisabled else { return fate }
    fate.isLost = lossRandom.chance(loss)
    let isHeldBack = reorderingRandom.chance(reordering)
    let holdBack = UInt64.nanoseconds(inSeconds: holdBackMax * reorderingRandom.unit())
    if isHeldBack { fate.holdBack = holdBack }
    let isDuplicated = duplicationRandom.chance(duplication)
    let copyHoldBack = UInt64.nanoseconds(inSeconds: holdBackMax * duplicationRandom.unit())
    if isDuplicated { fate.copyHoldBack = copyHoldBack }
    return fate
  }
}
