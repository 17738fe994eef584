import MKPlatform

@testable import MKCluster

/// A literal model of `maelstrom.net`, which is evaluated after the run: it has all messages and all
/// changes, and processes them for one receiver at a time.
///
/// `recv!`: "pops the message with the earliest deadline; if its source is in the receiver's partitions it
/// is dropped; else sleeps until the deadline, in whole milliseconds, and delivers". Random values
/// come from the same sequences as in `ClusterNetwork`.
struct NaiveNetwork {
  struct Message {
    let text: String
    let source: Endpoint
    let destination: Endpoint
    /// When it enters the queue, and when it is due.
    let joinsAt: UInt64
    let dueAt: UInt64
  }

  /// A link that is blocked or healed, or a node that is killed or restarted.
  struct Change {
    let time: UInt64
    let source: Endpoint?
    let destination: Endpoint
    let isOn: Bool
  }

  private let options: NetworkOptions
  private var latency: LatencyDraw
  private var linkFaults: LinkFaults
  private(set) var messages: [Message] = []
  private(set) var sentCount = 0
  private(set) var lostByChanceCount = 0
  var changes: [Change] = []

  init(_ options: NetworkOptions, seed: UInt64) {
    self.options = options
    var seeds = SplitMix64(seed: seed)
    latency = LatencyDraw(options, seed: seeds.next())
    linkFaults = LinkFaults(options, seeds: &seeds)
  }

  mutating func send(
    _ text: String, from source: Endpoint, to destination: Endpoint, at now: UInt64
  ) {
    sentCount += 1
    func add(_ holdBack: UInt64, _ delay: UInt64) {
      messages.append(
        Message(
          text: text, source: source, destination: destination, joinsAt: now + holdBack,
          dueAt: now + holdBack + delay))
    }
    if case .client = source { return add(0, 0) }
    let delay = latency.next()
    var fate = LinkFaults.Fate()
    if case .node = source, case .node = destination { fate = linkFaults.next() }
    if fate.isLost { lostByChanceCount += 1 } else { add(fate.holdBack, delay) }
    if let holdBack = fate.copyHoldBack { add(holdBack, latency.next()) }
  }

  /// The messages that arrive at a receiver, with their times, and the numbers of lost ones.
  func outcome(at destination: Endpoint) -> (
    arrivals: [Arrival], partitionCount: Int, killCount: Int
  ) {
    var waiting = messages.filter { $0.destination == destination }
    var arrivals: [Arrival] = []
    var (partitionCount, killCount) = (0, 0)
    func finish(_ message: Message, at time: UInt64) {
      if isOn(nil, destination, at: time) { return killCount += 1 }
      arrivals.append(
        Arrival(
          text: message.text, source: message.source, destination: destination,
          arrivedAt: Instant(nanoseconds: time)))
    }
    guard options.delivery == .maelstrom else {
      for message in waiting {
        if isOn(message.source, destination, at: message.dueAt) {
          partitionCount += 1
        } else {
          finish(message, at: message.dueAt)
        }
      }
      return (arrivals, partitionCount, killCount)
    }
    var now: UInt64 = 0
    while !waiting.isEmpty {
      let queue = waiting.indices.filter { waiting[$0].joinsAt <= now }
      guard let first = queue.min(by: { waiting[$0].dueAt < waiting[$1].dueAt }) else {
        now = waiting.map(\.joinsAt).min() ?? now
        continue
      }
      let message = waiting.remove(at: first)
      if isOn(message.source, destination, at: now) {
        partitionCount += 1
        continue
      }
      if message.dueAt > now { now += (message.dueAt - now) / 1_000_000 * 1_000_000 }
      finish(message, at: now)
    }
    return (arrivals, partitionCount, killCount)
  }

  /// Whether a link is blocked; without a source, whether a node is down.
  private func isOn(_ source: Endpoint?, _ destination: Endpoint, at time: UInt64) -> Bool {
    changes.last { $0.time <= time && $0.source == source && $0.destination == destination }?.isOn
      ?? false
  }
}
