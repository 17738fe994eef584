import MKCluster
import MKPlatform

/// Decides which messages of a run are held back, and records what each operation has caused.
package struct Holding {
  /// What happens to a message that is held back.
  enum Hold {
    case delay(nanoseconds: UInt64)
    case untilIdle
  }

  /// A message that waits for the cluster to be idle, with all that the network needs to send it.
  struct Waiting {
    let link: MessageLink
    let line: [UInt8]
    let kind: MessageKind
    let tag: UInt64
    let sentAt: Instant
  }

  /// The messages of one operation that have the same link and type.
  private struct Series: Hashable {
    let operation: Int
    let link: MessageLink
    let kind: MessageKind
  }

  /// How long the cluster must be quiet before a message is released.
  static let quietNanoseconds: UInt64 = 30_000_000
  /// How long the cluster must be quiet if a node is running or runnable; some nodes never sleep.
  static let busyNanoseconds: UInt64 = 500_000_000
  /// How long a message waits for idleness, unless it is numbered; some nodes are never idle.
  private static let waitNanosecondsMax: UInt64 = 3_000_000_000
  /// How long a message blocks the next operation; a corrected node may never send it.
  private static let blockNanosecondsMax: UInt64 = 1_000_000_000
  /// No more messages are recorded than this, since a node may flood the network.
  private static let sentCountMax: Int = 1 << 18

  /// Whether any message may be held back; if not, the other members need not be called.
  let isActive: Bool
  private let selection: HeldMessages?
  /// The messages that the operations of a replay name, by operation and identity.
  private var listed: [Int: [HeldMessage: HeldMessage]] = [:]
  /// The numbered messages, by link and index.
  private var numbered: [MessageLink: [Int: NumberedMessage]] = [:]
  private var random: SplitMix64 = SplitMix64(seed: 0)
  var causes: MessageCauses = MessageCauses()
  private var waiting: [Waiting] = []
  /// The current time, which the load sets.
  var now: Instant = 0
  /// The load's phase when a node last sent a message; a service's reply shares its request's.
  var phase: Load.Phase = .initial
  /// When a message was last sent or released.
  private(set) var latestAt: Instant = 0
  /// When the last delayed message arrives.
  private var delayedUntil: Instant = 0
  /// The messages that the next operation waits for, and until when.
  private var blocking: (operation: Int, count: Int, until: Instant) = (0, 0, 0)
  /// The time during which messages get random delays.
  var randomDelayPeriod: Range<Instant> = 0..<0
  /// Whether the recovery period has begun, in which no message is delayed.
  var isRecovering: Bool = false
  private var countsOfLinks: [MessageLink: Int] = [:]
  private var countsOfSeries: [Series: Int] = [:]
  private var heldCount: Int = 0
  /// The messages that operations caused before the recovery period, in the order of sending.
  package private(set) var sent: [(operation: Int, message: HeldMessage, isHeld: Bool)] = []

  init(_ messages: HeldMessages?, _ replay: Replay?) {
    isActive = messages != nil || replay != nil
    selection = messages
    for (index, operation) in (replay?.operations ?? []).enumerated() {
      for message in operation.held { listed[index, default: [:]][message.identity] = message }
    }
    switch messages {
    case .random(_, let seed): random = SplitMix64(seed: seed)
    case .delayed(let delays): random = SplitMix64(seed: delays.seed)
    case .numbered(let messages):
      for message in messages { numbered[message.link, default: [:]][message.index] = message }
    case nil: break
    }
  }

  /// Whether a message waits for the cluster to be idle.
  var isAwaitingIdleness: Bool { !waiting.isEmpty }

  /// Whether such a message has waited so long that it is released anyway.
  var isOverdue: Bool {
    guard numbered.isEmpty, let first: Waiting = waiting.first else { return false }
    return now.since(first.sentAt) > Self.waitNanosecondsMax
  }

  /// Whether the next operation waits for a message of the last one to be sent.
  var isBlocking: Bool { blocking.count > 0 && now < blocking.until }

  /// Whether any message is being held, or is awaited.
  var isUnderWay: Bool { isAwaitingIdleness || now < delayedUntil || isBlocking }

  /// Records a request of the load, which begins an operation unless it is its second request.
  mutating func recordRequest(_ request: ClientRequest, by slot: Int, to node: Int) {
    if !request.isLater {
      let operation: Int = causes.begin(by: slot)
      let count: Int = listed[operation]?.values.count(where: \.blocks) ?? 0
      blocking = (operation, count, now + Self.blockNanosecondsMax)
    }
    causes.recordRequest(by: slot, to: node)
  }

  /// Records a message, and returns whether and how it is held back.
  mutating func select(
    _ kind: MessageKind, of kinds: MessageKinds, on link: MessageLink, tag: UInt64
  )
    -> Hold?
  {
    guard !phase.isFinal else { return nil }
    latestAt = now
    var hold: Hold? = selectedHold(kind, of: kinds, on: link)
    var caused: (operation: Int, message: HeldMessage)?
    if !isRecovering, let operation: Int = causes.recordSending(on: link, tag: tag) {
      let series: Series = Series(operation: operation, link: link, kind: kind)
      let index: Int = countsOfSeries[series, default: 0]
      countsOfSeries[series] = index + 1
      let message: HeldMessage = HeldMessage(link: link, type: kinds.name(of: kind), index: index)
      hold = listedHold(of: message, causedBy: operation) ?? hold
      caused = (operation, message)
    }
    if case .delay(let nanoseconds)? = hold {
      guard !isRecovering else { return nil }
      delayedUntil = max(delayedUntil, now + nanoseconds)
      caused?.message.delayMilliseconds = Int(nanoseconds / 1_000_000)
    }
    if hold != nil { heldCount += 1 }
    if let caused, sent.count < Self.sentCountMax {
      sent.append((caused.operation, caused.message, hold != nil))
    }
    return hold
  }

  /// Holds a message for which `select` has returned `untilIdle`.
  mutating func append(_ message: Waiting) { waiting.append(message) }

  /// Removes the message that has waited longest.
  mutating func removeFirst() -> Waiting {
    latestAt = now
    return waiting.removeFirst()
  }

  /// Looks a message up among those that its operation names.
  private mutating func listedHold(of message: HeldMessage, causedBy operation: Int) -> Hold? {
    guard let match: HeldMessage = listed[operation]?[message] else { return nil }
    if match.blocks, blocking.operation == operation { blocking.count -= 1 }
    return Hold(delayMilliseconds: match.delayMilliseconds)
  }

  /// Applies the random or numbered selection to the next message on a link.
  private mutating func selectedHold(
    _ kind: MessageKind, of kinds: MessageKinds, on link: MessageLink
  ) -> Hold? {
    switch selection {
    case .random(let chance, _):
      guard case .node = link.source, phase == .main, random.chance(chance) else { return nil }
      return .untilIdle
    case .delayed(let delays):
      guard randomDelayPeriod.contains(now) else { return nil }
      let milliseconds: Int = delays.draw(for: kind, of: kinds, delayedCount: heldCount, &random)
      return milliseconds > 0 ? Hold(delayMilliseconds: milliseconds) : nil
    case .numbered:
      let index: Int = countsOfLinks[link, default: 0]
      countsOfLinks[link] = index + 1
      return numbered[link]?[index].map { Hold(delayMilliseconds: $0.delayMilliseconds) }
    case nil: return nil
    }
  }
}

extension Holding.Hold {
  fileprivate init(delayMilliseconds: Int?) {
    self = delayMilliseconds.map { .delay(nanoseconds: UInt64($0) * 1_000_000) } ?? .untilIdle
  }
}
