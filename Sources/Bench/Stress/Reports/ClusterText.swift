import Explaining
import Cluster
import Driving

// Descriptions of injected faults and of the traffic between nodes.

extension FaultEvent {
  /// A short description of the event, such as `n0, n2 stopped`.
  var text: String {
    switch self {
    case .partition(let grudge): "\(grudge.shape.rawValue): \(Self.text(of: grudge.links))"
    case .oneWay(let cut): "\(cut.shape.rawValue): \(Self.text(of: cut.links))"
    case .kill(let nodes): "\(Self.names(nodes)) ended"
    case .pause(let nodes): "\(Self.names(nodes)) stopped"
    case .cutServices(let nodes): "\(Self.names(nodes)) cut off from the services"
    case .heal, .healOneWay, .healServices: "healed"
    case .restart(let nodes): "\(Self.names(nodes)) started again"
    case .resume(let nodes): "\(Self.names(nodes)) let go on"
    }
  }

  private static func names(_ nodes: [Int]) -> String {
    nodes.isEmpty ? "nobody" : nodes.map { "n\($0)" }.joined(separator: ", ")
  }

  /// Lists, for each partitioned node, the nodes that it cannot receive from.
  private static func text(of links: Links) -> String {
    let deaf = (0..<links.endpointCount).compactMap { node -> String? in
      let unheard = (0..<links.endpointCount).filter { links.contains(from: $0, to: node) }
      return unheard.isEmpty ? nil : "n\(node) does not hear \(names(unheard))"
    }
    return deaf.isEmpty ? "nothing is cut" : deaf.joined(separator: "; ")
  }
}

/// How many faults of each kind were injected.
enum InjectedFaultCounts {
  /// Describes the counts: `3 partitions, 1 of them without effect; 2 kills`; `nil` if there were no faults.
  static func text(_ faults: [InjectedFault]) -> String? {
    let parts = FaultKind.allCases.compactMap { kind -> String? in
      let ofKind = faults.filter { $0.event.kind == kind }
      guard !ofKind.isEmpty else { return nil }
      let idleCount = ofKind.count { $0.event.isWithoutEffect }
      let words = Quantity.counted(ofKind.count, kind.noun)
      return idleCount == 0 ? words : "\(words), \(idleCount) of them without effect"
    }
    return parts.isEmpty ? nil : parts.joined(separator: "; ")
  }
}

extension FaultKind {
  fileprivate var noun: String {
    switch self {
    case .partition: "partition"
    case .kill: "kill"
    case .pause: "pause"
    case .oneWay: "one-way cut"
    case .services: "service cut"
    }
  }
}

extension MessageCounts {
  /// The messages that were lost, duplicated or reordered; `nil` if there were none.
  var linkFaultsText: String? {
    let parts = [
      (lostToPartitions, "lost to cuts"), (lostByChance, "lost by chance"),
      (lostToKills, "came to nodes that were down"), (duplicated, "sent twice"),
      (reordered, "overtaken"),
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
