import Cluster
import NodeServices
import Platform

// Whether nodes go wrong may depend on which of two messages comes first. So the network can hold messages
// back: each goes on when nothing else happens any more. Whatever else was to happen has happened before it
// arrives, and it does so each time.

/// A message between nodes, or to a service, by its place among all that went the same way.
package struct HeldMessage: Hashable, Sendable {
  package let way: Way
  /// 0 for the first.
  package var number: Int

  package struct Way: Hashable, Sendable {
    package let source: Endpoint
    package let destination: Endpoint
  }

  /// As a file has it: `n0 lin-kv 3` is the third message of n0 to lin-kv.
  package var text: String { "\(way.source.name) \(way.destination.name) \(number + 1)" }

  package init(way: Way, number: Int) {
    self.way = way
    self.number = number
  }

  /// Reads such a text; `nil` if it names no message between these nodes.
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
  /// Such a share, by chance.
  case some(Chance, seed: UInt64)
  case these([HeldMessage])
}

/// What has been held back in a run.
package struct Holding {
  /// A message that waits, with all that the network wants to know of it.
  fileprivate struct Waiting {
    let message: HeldMessage
    let line: [UInt8]
    let kind: MessageKind
    let tag: UInt64
  }

  /// For how long nothing must have happened before one goes on.
  fileprivate static let quietNanoseconds: UInt64 = 30_000_000
  /// The same while a node works or waits for a processor; some nodes never sleep.
  fileprivate static let busyNanoseconds: UInt64 = 500_000_000

  fileprivate var random = SplitMix64(seed: 0)
  fileprivate var waiting: [Waiting] = []
  fileprivate var latestAt: Instant = 0
  fileprivate var counts: [HeldMessage.Way: Int] = [:]
  /// All messages so far, each with how many operations had begun.
  fileprivate var sent: [(way: HeldMessage.Way, begunCount: Int)] = []
  /// Those that were held back, by their place in `sent`.
  fileprivate var held: [Int] = []

  init(_ messages: HeldMessages?) {
    if case .some(_, let seed)? = messages { random = SplitMix64(seed: seed) }
  }

  /// Whether some message waits.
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
}

extension Load {
  /// Holds the message of a node back, if it is one of those.
  mutating func hold(
    _ text: RawSpan, from source: Endpoint, to destination: Endpoint, _ kind: MessageKind,
    tag: UInt64
  ) -> Bool {
    guard let messages = options.held, !phase.isFinal else { return false }
    let way = HeldMessage.Way(source: source, destination: destination)
    let message = HeldMessage(way: way, number: holding.counts[way, default: 0])
    holding.counts[way] = message.number + 1
    holding.sent.append((way, begunCount))
    holding.latestAt = now
    let isHeld =
      switch messages {
      case .some(let chance, _): phase == .main && holding.random.chance(chance)
      case .these(let messages): messages.contains(message)
      }
    guard isHeld else { return false }
    holding.held.append(holding.sent.count - 1)
    scratch.removeAll()
    writer.append(text, hasUsualEnvelope: reply.hasUsualEnvelope, to: &scratch)
    holding.waiting.append(
      Holding.Waiting(message: message, line: scratch.bytes.copy, kind: kind, tag: tag))
    return true
  }

  /// For how long held messages have been all that is under way; 0 if there are none.
  fileprivate var quietNanoseconds: UInt64 {
    guard holding.isUnderWay, network.inFlightCount == 0 else { return 0 }
    return now.since(max(holding.latestAt, Instant(nanoseconds: UInt64(clamping: latestStamp))))
  }

  /// Sends the first held message, unless something has just happened.
  mutating func releaseHeld() {
    guard quietNanoseconds > Holding.quietNanoseconds else { return }
    let first = holding.waiting.removeFirst()
    holding.latestAt = now
    network.send(
      first.line.bytes, from: first.message.way.source, to: first.message.way.destination, at: now,
      kind: first.kind, tag: first.tag)
  }
}

extension Bench {
  /// Whether a message is held, and nothing else has happened for a while.
  var isHeldMessageDue: Bool {
    let quiet = load.quietNanoseconds
    return quiet > Holding.busyNanoseconds || quiet > Holding.quietNanoseconds && !isAnyNodeWorking
  }
}
