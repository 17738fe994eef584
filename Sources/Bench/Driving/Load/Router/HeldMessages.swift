import Cluster
import NodeServices
import Platform

// A bug may depend on which of two messages arrives first, so the network can hold messages back. A held
// message is released only when the cluster is otherwise idle. It thus arrives after all other activity, in
// every run.

/// Identifies a message to a node or a service by its index among the messages on the same link.
package struct HeldMessage: Hashable, Sendable {
  package let way: Way
  /// The zero-based index on the link.
  package var number: Int

  package struct Way: Hashable, Sendable {
    package let source: Endpoint
    package let destination: Endpoint
  }

  /// The notation in a replay file: `n0 lin-kv 3` is the third message from n0 to lin-kv.
  package var text: String { "\(way.source.name) \(way.destination.name) \(number + 1)" }

  package init(way: Way, number: Int) {
    self.way = way
    self.number = number
  }

  /// Parses the notation of a replay file; `nil` if it names no message between these nodes.
  package init?(_ text: String, between nodes: NodeNames) {
    let words = text.split(separator: " ").map(String.init)
    guard words.count == 3, let source = nodes.node(named: Array(words[0].utf8).bytes),
      let number = parsedInteger(Array(words[2].utf8)), number > 0
    else { return nil }
    let node = nodes.node(named: Array(words[1].utf8).bytes).map(Endpoint.node)
    guard let destination = node ?? Services.Name(rawValue: words[1]).map(Endpoint.service) else {
      return nil
    }
    self.init(way: Way(source: .node(source), destination: destination), number: number - 1)
  }
}

/// Which messages are held back.
package enum HeldMessages: Equatable, Sendable {
  /// A random fraction of the messages.
  case some(Chance, seed: UInt64)
  case these([HeldMessage])
}

/// The state of the held messages in a run.
package struct Holding {
  /// A held message, with everything that the network needs to send it.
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
  private var random = SplitMix64(seed: 0)
  private var waiting: [Waiting] = []
  private(set) var latestAt: Instant = 0
  private var counts: [HeldMessage.Way: Int] = [:]
  /// All messages so far, each with the number of operations that had begun when it was sent.
  private var sent: [(way: HeldMessage.Way, begunCount: Int)] = []
  /// The indices in `sent` of the messages that were held back.
  private var held: [Int] = []

  init(_ messages: HeldMessages?) {
    selection = messages
    if case .some(_, let seed)? = messages { random = SplitMix64(seed: seed) }
  }

  /// Whether any message is being held.
  var isUnderWay: Bool { !waiting.isEmpty }

  /// All messages that were sent.
  package var all: [HeldMessage] {
    counts.flatMap { way, count in (0..<count).map { HeldMessage(way: way, number: $0) } }
      .sorted { $0.text < $1.text }
  }

  /// The messages that were held back, as they are numbered in a run that has only some of the operations.
  package func messages(keeping isKept: (Int) -> Bool) -> [HeldMessage] {
    var counts: [HeldMessage.Way: Int] = [:]
    var kept: [HeldMessage] = []
    let held = Set(held)
    for (place, message) in sent.enumerated()
    where message.begunCount == 0 || isKept(message.begunCount - 1) {
      let number = counts[message.way, default: 0]
      counts[message.way] = number + 1
      if held.contains(place) { kept.append(HeldMessage(way: message.way, number: number)) }
    }
    return kept
  }

  /// Numbers a node's message, and returns it if it is to be held back.
  mutating func select(
    from source: Endpoint, to destination: Endpoint, at now: Instant, _ progress: Progress
  ) -> HeldMessage? {
    guard let selection, !progress.phase.isFinal else { return nil }
    let way: HeldMessage.Way = HeldMessage.Way(source: source, destination: destination)
    let message: HeldMessage = HeldMessage(way: way, number: counts[way, default: 0])
    counts[way] = message.number + 1
    sent.append((way, progress.begunCount))
    latestAt = now
    let isHeld: Bool =
      switch selection {
      case .some(let chance, _): progress.phase == .main && random.chance(chance)
      case .these(let messages): messages.contains(message)
      }
    guard isHeld else { return nil }
    held.append(sent.count - 1)
    return message
  }

  /// Holds a message that `select` has returned.
  mutating func append(_ message: Waiting) { waiting.append(message) }

  /// Removes the message that has been held longest.
  mutating func removeFirst(at now: Instant) -> Waiting {
    latestAt = now
    return waiting.removeFirst()
  }
}
