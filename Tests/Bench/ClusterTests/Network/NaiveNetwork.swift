import Platform

@testable import Cluster

/// A network that does word for word what `maelstrom.net` does, when all is over: it knows everything that
/// was sent and everything that was done, and goes through it receiver by receiver.
///
/// `recv!`: "pops the message with the earliest deadline; if its source is in the receiver's partitions it
/// is dropped; else sleeps until the deadline, in whole milliseconds, and delivers". What is drawn by chance
/// comes from the same sequences as in `ClusterNetwork`.
struct NaiveNetwork {
  struct Message {
    let text: String
    let source: Endpoint
    let destination: Endpoint
    /// When it gets into the queue, and when it is due.
    let joinsAt: UInt64
    let dueAt: UInt64
  }

  /// Something that changes: from a time on a link is cut or not, or a node is down or not.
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

  /// Everything that arrives at a receiver, with the time at which it does, and how much is lost.
  func outcome(at destination: Endpoint) -> (arrivals: [Arrival], cutCount: Int, killCount: Int) {
    var waiting = messages.filter { $0.destination == destination }
    var arrivals: [Arrival] = []
    var (cutCount, killCount) = (0, 0)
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
          cutCount += 1
        } else {
          finish(message, at: message.dueAt)
        }
      }
      return (arrivals, cutCount, killCount)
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
        cutCount += 1
        continue
      }
      if message.dueAt > now { now += (message.dueAt - now) / 1_000_000 * 1_000_000 }
      finish(message, at: now)
    }
    return (arrivals, cutCount, killCount)
  }

  /// Whether a link is cut; without a source, whether a node is down.
  private func isOn(_ source: Endpoint?, _ destination: Endpoint, at time: UInt64) -> Bool {
    changes.last { $0.time <= time && $0.source == source && $0.destination == destination }?.isOn
      ?? false
  }
}
