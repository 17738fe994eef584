import MKCluster
import MKDriving
import MKExplaining

// Descriptions of injected faults and of the traffic between nodes.

extension FaultEvent {
  /// A short description of the event, such as `n0, n2 paused`.
  var text: String {
    switch self {
    case .partition(let grudge): "\(grudge.shape.rawValue): \(Self.text(of: grudge.links))"
    case .oneWay(let partition): "\(partition.shape.rawValue): \(Self.text(of: partition.links))"
    case .kill(let nodes): "\(Self.names(nodes)) killed"
    case .pause(let nodes): "\(Self.names(nodes)) paused"
    case .partitionServices(let nodes): "\(Self.names(nodes)) partitioned from the services"
    case .heal, .healOneWay, .healServices: "healed"
    case .restart(let nodes): "\(Self.names(nodes)) restarted"
    case .resume(let nodes): "\(Self.names(nodes)) resumed"
    }
  }

  private static func names(_ nodes: [Int]) -> String {
    nodes.isEmpty ? "no node" : nodes.map { "n\($0)" }.joined(separator: ", ")
  }

  /// Lists, for each partitioned node, the nodes that it cannot receive from.
  private static func text(of links: Links) -> String {
    let parts = (0..<links.endpointCount).compactMap { node -> String? in
      let blocked = (0..<links.endpointCount).filter { links.contains(from: $0, to: node) }
      return blocked.isEmpty ? nil : "n\(node) cannot receive from \(names(blocked))"
    }
    return parts.isEmpty ? "no link is blocked" : parts.joined(separator: "; ")
  }
}

extension InjectedFault {
  /// The period and the effect: `344 ms to 1.02 s: n2 killed`.
  var text: String {
    "\(Quantity.duration(start)) to \(end.map(Quantity.duration) ?? "the end"): \(event.text)"
  }
}

extension [InjectedFault] {
  /// The count of each kind: `3 partitions, 1 of them without effect; 2 kills`; `nil` if there were no faults.
  var summary: String? {
    let parts = FaultKind.allCases.compactMap { kind -> String? in
      let ofKind = filter { $0.event.kind == kind }
      guard !ofKind.isEmpty else { return nil }
      let ineffectiveCount = ofKind.count { $0.event.isWithoutEffect }
      let words = Quantity.counted(ofKind.count, kind.noun)
      return ineffectiveCount == 0 ? words : "\(words), \(ineffectiveCount) of them without effect"
    }
    return parts.isEmpty ? nil : parts.joined(separator: "; ")
  }
}

extension FaultKind {
  var noun: String {
    switch self {
    case .partition: "partition"
    case .kill: "kill"
    case .pause: "pause"
    case .oneWay: "one-way partition"
    case .services: "service partition"
    }
  }
}

extension MessageCounts {
  /// The messages that were lost, duplicated or reordered; `nil` if there were none.
  var linkFaultsText: String? {
    let parts = [
      (lostToPartitions, "lost to partitions"), (lostByChance, "dropped at random"),
      (lostToKills, "sent to nodes that were down"), (duplicated, "duplicated"),
      (reordered, "reordered"),
    ].filter { $0.0 > 0 }.map { "\(Quantity.grouped($0.0)) \($0.1)" }
    return parts.isEmpty ? nil : parts.joined(separator: ", ")
  }
}

extension NetworkCounts {
  /// The links over which messages were sent.
  var usedLinks: [(source: String, destination: String, counts: MessageCounts)] {
    byLink.indices.filter { byLink[$0].sent > 0 }.map { link in
      let (source, destination) = link.quotientAndRemainder(dividingBy: endpoints.count)
      return (endpoints.endpoint(source).name, endpoints.endpoint(destination).name, byLink[link])
    }
  }
}
