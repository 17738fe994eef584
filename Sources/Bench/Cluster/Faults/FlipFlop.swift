import MKPlatform

/// The alternating start and end events of one kind of fault (`jepsen.generator`, `flip-flop` and `stagger`).
///
/// The first fault begins immediately. The time between events is uniformly distributed between zero and
/// twice the interval.
struct FlipFlop {
  let kind: FaultKind
  private let nodeCount: Int
  private let maxGap: Double
  private let onlyEffective: Bool
  private var timeRandom: SplitMix64
  private var targetRandom: SplitMix64

  /// When the next event is due.
  private(set) var nextTime: Instant
  /// The event that ends the active fault; `nil` if no fault is active.
  private var ending: FaultEvent?

  /// Returns `nil` if `onlyEffective` is set and no fault of this kind can have an effect.
  init?(
    _ kind: FaultKind, _ options: FaultOptions, nodeCount: Int, start: Instant,
    seeds: inout SplitMix64
  ) {
    timeRandom = SplitMix64(seed: seeds.next())
    targetRandom = SplitMix64(seed: seeds.next())
    self.kind = kind
    self.nodeCount = nodeCount
    maxGap = 2 * options.interval
    onlyEffective = options.onlyEffective
    nextTime = start
    if onlyEffective, nodeCount == 1, kind.blocksLinks { return nil }
  }

  /// Returns the next event, and schedules the one after it.
  mutating func next() -> FaultEvent {
    nextTime = nextTime.advanced(bySeconds: maxGap * timeRandom.unit())
    if let ending {
      self.ending = nil
      return ending
    }
    var event = draw()
    while onlyEffective, event.isWithoutEffect { event = draw() }
    ending = event.ending
    return event
  }

  private mutating func draw() -> FaultEvent {
    switch kind {
    case .partition:
      .partition(
        Grudge(drawFrom(Grudge.Shape.allCases), nodeCount: nodeCount, random: &targetRandom))
    case .kill: .kill(drawNodes())
    case .pause: .pause(drawNodes())
    case .oneWay:
      .oneWay(
        OneWayPartition(
          drawFrom(OneWayPartition.Shape.allCases), nodeCount: nodeCount, random: &targetRandom))
    case .services: .partitionServices(drawNodes())
    }
  }

  private mutating func drawNodes() -> [Int] {
    drawFrom(NodeTarget.allCases).draw(of: nodeCount, random: &targetRandom)
  }

  private mutating func drawFrom<Choice>(_ choices: [Choice]) -> Choice {
    choices[Int.random(in: choices.indices, using: &targetRandom)]
  }
}
