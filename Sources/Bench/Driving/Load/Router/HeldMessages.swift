import Cluster
import Libc
import NodeServices
import Platform

// A bug may depend on which of two messages arrives first, or on a timeout that fires too early, so the router
// can hold messages back. A message with a delay arrives after that time. One without a delay is released only
// when the cluster is otherwise idle, so it arrives after all other activity, in every run.

/// A message that is held back, identified by its index among the messages on its link.
package struct HeldMessage: Hashable, Sendable {
  package struct Link: Hashable, Sendable {
    package let source: Endpoint
    package let destination: Endpoint
  }

  /// The longest delay that a replay file may specify.
  private static let delayMillisecondsMax: Int = 5000

  package let link: Link
  /// The zero-based index on the link.
  package let index: Int
  /// How long it is held; `nil` until the cluster is idle.
  package var delayMilliseconds: Int?

  /// The notation in a replay file.
  ///
  /// `n0 lin-kv 3` is the third message from n0 to lin-kv, and `lin-kv n0 3 130ms` delays the third reply.
  package var text: String {
    "\(link.source.name) \(link.destination.name) \(index + 1)"
      + (delayMilliseconds.map { " \($0)ms" } ?? "")
  }
}

extension HeldMessage {
  /// Parses the notation of a replay file; `nil` if it names no message of these nodes.
  package init?(_ text: String, between nodes: NodeNames) {
    func endpoint(_ name: String) -> Endpoint? {
      nodes.node(named: Array(name.utf8).bytes).map(Endpoint.node)
        ?? Services.Name(rawValue: name).map(Endpoint.service)
    }
    let words: [String] = text.split(separator: " ").map(String.init)
    guard (3...4).contains(words.count), let source: Endpoint = endpoint(words[0]),
      let destination: Endpoint = endpoint(words[1]),
      let number: Int = parsedInteger(Array(words[2].utf8)), number > 0
    else { return nil }
    if case (.service, .service) = (source, destination) { return nil }
    self.init(link: Link(source: source, destination: destination), index: number - 1)
    guard words.count == 4 else { return }
    guard words[3].hasSuffix("ms"),
      let delay: Int = parsedInteger(Array(words[3].utf8.dropLast(2))),
      (1...Self.delayMillisecondsMax).contains(delay)
    else { return nil }
    delayMilliseconds = delay
  }
}

/// Which messages are held back.
package enum HeldMessages: Equatable, Sendable {
  /// A random fraction of the nodes' messages, each until the cluster is idle.
  case random(Chance, seed: UInt64)
  /// Random messages of nodes and services, each for a time, until the time limit of the load.
  case delayed(RandomDelays)
  case listed([HeldMessage])
}

/// The distribution of the delays of messages.
package struct RandomDelays: Equatable, Sendable {
  /// The shape of the Pareto distribution of latencies; below 2, its variance is infinite.
  private static let tailIndex: Double = 1.5
  /// The longest latency, as a multiple of the shortest.
  private static let latencyFactorMax: Double = 30
  private static let reorderMillisecondsMax: Int = 30

  package var seed: UInt64
  /// The minimum latency of every message, which has a heavy tail; 0 for none.
  package var latencyMilliseconds: Double = 0
  /// The fraction of messages that are delayed briefly, so that later ones overtake them.
  package var reorderShare: Double = 0
  /// The fraction of messages that are held for `holdMilliseconds`, up to `holdCountMax` of them.
  package var holdShare: Double = 0
  package var holdMilliseconds: Int = 0
  package var holdCountMax: Int = 0

  package init(seed: UInt64) { self.seed = seed }

  /// Draws the delay of the next message, in milliseconds; 0 for none.
  fileprivate func draw(delayedCount: Int, _ random: inout SplitMix64) -> Int {
    if delayedCount < holdCountMax, random.chance(Chance(holdShare)) { return holdMilliseconds }
    if random.chance(Chance(reorderShare)) {
      return .random(in: 1...Self.reorderMillisecondsMax, using: &random)
    }
    let factor: Double = pow(1 - random.unit(), -1 / Self.tailIndex)
    return Int(latencyMilliseconds * min(factor, Self.latencyFactorMax))
  }
}

/// The state of the held messages in a run.
package struct Holding {
  /// A message that waits for the cluster to be idle, with everything that the network needs to send it.
  struct Waiting {
    let message: HeldMessage
    let line: [UInt8]
    let kind: MessageKind
    let tag: UInt64
  }

  /// The phase of the load, and the number of operations that have begun.
  typealias Progress = (phase: Load.Phase, begunCount: Int)

  /// How long the cluster must be quiet before a message is released.
  static let quietNanoseconds: UInt64 = 30_000_000
  /// How long the cluster must be quiet if a node is running or runnable; some nodes never sleep.
  static let busyNanoseconds: UInt64 = 500_000_000

  private let selection: HeldMessages?
  /// The listed messages, by link and index.
  private var listed: [HeldMessage.Link: [Int: HeldMessage]] = [:]
  private var random: SplitMix64 = SplitMix64(seed: 0)
  private var waiting: [Waiting] = []
  /// The current time, which the load sets.
  var now: Instant = 0
  /// The load's progress when a node last sent a message; a service's reply shares that of its request.
  var progress: Progress = (.initial, 0)
  /// When a message was last sent or released.
  private(set) var latestAt: Instant = 0
  /// When the last delayed message arrives.
  private var delayedUntil: Instant = 0
  /// The time during which messages get random delays.
  var randomDelayPeriod: Range<Instant> = 0..<0
  /// Whether the recovery period has begun, in which no message is delayed.
  var isRecovering: Bool = false
  private var counts: [HeldMessage.Link: Int] = [:]
  /// All messages so far, each with the number of operations that had begun when it was sent.
  private var sent: [(link: HeldMessage.Link, begunCount: Int)] = []
  /// The messages that were held back, each with its index in `sent`.
  package private(set) var held: [(message: HeldMessage, kind: MessageKind, sentIndex: Int)] = []

  init(_ messages: HeldMessages?) {
    selection = messages
    switch messages {
    case .random(_, let seed): random = SplitMix64(seed: seed)
    case .delayed(let delays): random = SplitMix64(seed: delays.seed)
    case .listed(let messages):
      for message in messages { listed[message.link, default: [:]][message.index] = message }
    case nil: break
    }
  }

  /// Whether a message waits for the cluster to be idle.
  var isAwaitingIdleness: Bool { !waiting.isEmpty }

  /// Whether any message is being held.
  var isUnderWay: Bool { isAwaitingIdleness || now < delayedUntil }

  /// All messages that nodes have sent.
  package var messagesOfNodes: [HeldMessage] {
    counts.filter { if case .node = $0.key.source { true } else { false } }
      .flatMap { link, count in (0..<count).map { HeldMessage(link: link, index: $0) } }
      .sorted { $0.text < $1.text }
  }

  /// The messages that were held back, as they are numbered in a run that has only some of the operations.
  package func messages(keeping isKept: (Int) -> Bool) -> [HeldMessage] {
    var counts: [HeldMessage.Link: Int] = [:]
    let indices: [Int?] = sent.map { link, begunCount in
      guard begunCount == 0 || isKept(begunCount - 1) else { return nil }
      counts[link, default: 0] += 1
      return counts[link, default: 0] - 1
    }
    return held.compactMap { message, _, sentIndex in
      indices[sentIndex].map {
        HeldMessage(link: message.link, index: $0, delayMilliseconds: message.delayMilliseconds)
      }
    }
  }

  /// Numbers a message, and returns it if it is to be held back.
  mutating func select(_ kind: MessageKind, from source: Endpoint, to destination: Endpoint)
    -> HeldMessage?
  {
    guard let selection, !progress.phase.isFinal else { return nil }
    let link: HeldMessage.Link = HeldMessage.Link(source: source, destination: destination)
    var message: HeldMessage = HeldMessage(link: link, index: counts[link, default: 0])
    counts[link] = message.index + 1
    sent.append((link, progress.begunCount))
    latestAt = now
    switch selection {
    case .random(let chance, _):
      guard case .node = source, progress.phase == .main, random.chance(chance) else { return nil }
    case .delayed(let delays):
      guard randomDelayPeriod.contains(now) else { return nil }
      message.delayMilliseconds = delays.draw(delayedCount: held.count, &random)
    case .listed:
      guard let match: HeldMessage = listed[link]?[message.index] else { return nil }
      message = match
    }
    if message.delayMilliseconds != nil {
      guard message.delayNanoseconds > 0, !isRecovering else { return nil }
      delayedUntil = max(delayedUntil, now + message.delayNanoseconds)
    }
    held.append((message, kind, sent.count - 1))
    return message
  }

  /// Holds a message without a delay that `select` has returned.
  mutating func append(_ message: Waiting) { waiting.append(message) }

  /// Removes the message that has waited longest.
  mutating func removeFirst() -> Waiting {
    latestAt = now
    return waiting.removeFirst()
  }
}

extension HeldMessage {
  var delayNanoseconds: UInt64 { UInt64(delayMilliseconds ?? 0) * 1_000_000 }
}
