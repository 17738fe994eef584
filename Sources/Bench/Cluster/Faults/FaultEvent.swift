/// The kinds of faults that are scheduled, by the words of `--nemesis`.
package enum FaultKind: String, CaseIterable, Sendable {
  /// Links between nodes are cut, as in Maelstrom.
  case partition
  /// Nodes are ended without warning and started anew.
  case kill
  /// Nodes stand still for a while.
  case pause
  /// Links between nodes are cut in one direction.
  case oneWay = "one-way"
  /// Nodes and services do not hear each other.
  case services

  /// The kinds that strike a node's process rather than its links.
  package static let ofNodes: Set<FaultKind> = [.kill, .pause]

  /// Whether it cuts links between nodes.
  package var isOfLinks: Bool { self == .partition || self == .oneWay }
}

/// The beginning or the end of a fault.
package enum FaultEvent: Equatable, Sendable {
  case partition(Grudge)
  /// The partition ends.
  case heal
  case kill([Int])
  case restart([Int])
  case pause([Int])
  case resume([Int])
  case oneWay(OneWayCut)
  case healOneWay
  /// These nodes are cut off from the services.
  case cutServices([Int])
  case healServices

  /// Which fault it begins or ends.
  package var kind: FaultKind {
    switch self {
    case .partition, .heal: .partition
    case .kill, .restart: .kill
    case .pause, .resume: .pause
    case .oneWay, .healOneWay: .oneWay
    case .cutServices, .healServices: .services
    }
  }

  /// The event that ends this fault; `nil` if this event is an ending itself.
  package var ending: FaultEvent? {
    switch self {
    case .partition: .heal
    case .kill(let nodes): .restart(nodes)
    case .pause(let nodes): .resume(nodes)
    case .oneWay: .healOneWay
    case .cutServices: .healServices
    case .heal, .restart, .resume, .healOneWay, .healServices: nil
    }
  }

  package var isWithoutEffect: Bool {
    switch self {
    case .partition(let grudge): grudge.links.isEmpty
    case .kill(let nodes), .pause(let nodes), .cutServices(let nodes): nodes.isEmpty
    case .oneWay(let cut): cut.links.isEmpty
    case .heal, .restart, .resume, .healOneWay, .healServices: false
    }
  }
}
