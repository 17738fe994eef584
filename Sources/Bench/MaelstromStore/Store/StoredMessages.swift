import Cluster
import NodeServices
import Platform

/// The messages between nodes and the injected partitions of a Maelstrom run, in the form used for live runs.
package struct StoredMessages {
  package let endpoints: EndpointNumbers
  package let log: DeliveryLog
  package let faults: [InjectedFault]
  /// Whether it is certain that the nodes sent no messages to each other or to a service.
  package let areNone: Bool
  /// Whether it is certain that every message arrived.
  package let haveAllArrived: Bool

  package init(_ run: StoredRun) {
    let journal = run.journal
    // In an incomplete journal, a message without a receipt may have arrived.
    let messages: [NetJournal.Message] = journal.messages.filter {
      journal.isComplete || $0.receivedAt != nil
    }
    areNone = journal.isComplete && messages.isEmpty
    haveAllArrived = journal.isComplete && messages.allSatisfy { $0.receivedAt != nil }
    let nodes = Set(messages.flatMap { [$0.source, $0.destination] }).compactMap {
      Self.node(journal.names.text(of: $0))
    }
    let endpoints = EndpointNumbers(nodeCount: (nodes.max() ?? 0) + 1)
    var log = DeliveryLog()
    for message in messages {
      guard let source = Self.endpoint(journal.names.text(of: message.source)),
        let destination = Self.endpoint(journal.names.text(of: message.destination)),
        let from = endpoints.number(of: source), let to = endpoints.number(of: destination)
      else { continue }
      let sent = Instant(nanoseconds: UInt64(max(0, message.sentAt - journal.clock)))
      let received = message.receivedAt.map { UInt64(max(0, $0 - journal.clock)) }
      // A message that never arrived was dropped by a partition, or was in flight when the run ended.
      log.append(
        message.receivedAt == nil ? .lostToCut : .arrived, link: from * endpoints.count + to,
        tag: UInt64(message.line), sentAt: sent,
        endedAt: received.map { Instant(nanoseconds: $0) } ?? sent)
    }
    self.endpoints = endpoints
    self.log = log
    faults = run.partitions.map { partition in
      var links = Links(endpointCount: endpoints.nodeCount)
      for (node, others) in partition.unheard {
        for other in others {
          if let to = Self.node(node), let from = Self.node(other),
            max(to, from) < endpoints.nodeCount
          {
            links.insert(from: from, to: to)
          }
        }
      }
      let shape = Grudge.Shape(rawValue: partition.shape) ?? .one
      return InjectedFault(
        .partition(Grudge(shape, cutting: links)), start: UInt64(partition.start),
        end: partition.end.map { UInt64($0) })
    }
  }

  private static func node(_ name: String) -> Int? {
    guard name.first == "n" else { return nil }
    return Int(name.dropFirst()).flatMap { $0 >= 0 && $0 < 1000 ? $0 : nil }
  }

  private static func endpoint(_ name: String) -> Endpoint? {
    if let node = node(name) { return .node(node) }
    return Services.Name(rawValue: name).map { .service($0) }
  }
}
