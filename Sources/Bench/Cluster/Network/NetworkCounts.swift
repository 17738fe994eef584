/// The number of messages sent, and the number with each outcome.
package struct MessageCounts: Equatable, Sendable {
  /// Messages sent, including lost ones and excluding duplicates (`send-count` and `msg-count` of
  /// `maelstrom.net.checker`).
  package var sent = 0
  /// Arrivals (`recv-count`).
  package var delivered = 0
  /// Duplicates that the network created.
  package var duplicated = 0
  package var lostToPartitions = 0
  package var lostByChance = 0
  /// Messages that arrived while their node was down.
  package var lostToKills = 0
  /// Messages that arrived after a message that was sent later over the same link.
  package var reordered = 0

  package init() {}

  package var hasLosses: Bool { lostToPartitions + lostByChance + lostToKills > 0 }

  mutating func count(_ event: MessageEvent) {
    switch event {
    case .sent: sent += 1
    case .delivered: delivered += 1
    case .duplicated: duplicated += 1
    case .lostToPartition: lostToPartitions += 1
    case .lostByChance: lostByChance += 1
    case .lostToKill: lostToKills += 1
    case .reordered: reordered += 1
    }
  }

  package static func += (total: inout MessageCounts, other: MessageCounts) {
    total.sent += other.sent
    total.delivered += other.delivered
    total.duplicated += other.duplicated
    total.lostToPartitions += other.lostToPartitions
    total.lostByChance += other.lostByChance
    total.lostToKills += other.lostToKills
    total.reordered += other.reordered
  }
}

enum MessageEvent {
  case sent, delivered, duplicated, lostToPartition, lostByChance, lostToKill, reordered
}

/// The message counts of a run, in Maelstrom's categories (`maelstrom.net.checker`) and by link and kind.
package struct NetworkCounts: Equatable, Sendable {
  package let endpoints: EndpointNumbers
  /// Messages to and from clients; the caller counts those that bypass the network.
  package var clients = MessageCounts()
  /// The counts for each kind, excluding client messages.
  package private(set) var byKind: [MessageCounts]
  /// The counts for each link, indexed by `source * endpoints.count + destination`.
  package private(set) var byLink: [MessageCounts]

  package init(nodeCount: Int) {
    endpoints = EndpointNumbers(nodeCount: nodeCount)
    byKind = Array(repeating: MessageCounts(), count: MessageKinds.countMax)
    byLink = Array(repeating: MessageCounts(), count: endpoints.count * endpoints.count)
  }

  /// The total of all messages between nodes, and between nodes and services.
  package var servers: MessageCounts { byLink.reduce(into: MessageCounts()) { $0 += $1 } }

  package var all: MessageCounts {
    var all = servers
    all += clients
    return all
  }

  /// Returns the counts from one endpoint to another, or `nil` if either is a client.
  package func link(from source: Endpoint, to destination: Endpoint) -> MessageCounts? {
    guard let source = endpoints.number(of: source),
      let destination = endpoints.number(of: destination)
    else { return nil }
    return byLink[source * endpoints.count + destination]
  }

  /// Returns the messages sent per invoked operation, or `nil` if there were no operations.
  ///
  /// Final reads and crashes count as operations.
  package static func perOperation(_ counts: MessageCounts, operationCount: Int) -> Double? {
    operationCount > 0 ? Double(counts.sent) / Double(operationCount) : nil
  }

  /// Counts an event for a message that is neither to nor from a client.
  mutating func count(_ event: MessageEvent, link: Int, kind: MessageKind) {
    byLink[link].count(event)
    byKind[kind.number].count(event)
  }
}
