/// The kinds of fault that can be scheduled, with the names that `--nemesis` accepts.
package enum FaultKind: String, CaseIterable, Sendable {
  /// Nodes are partitioned from each other, as in Maelstrom.
  case partition
  /// Nodes are killed without warning and restarted.
  case kill
  /// Nodes are suspended and later resumed.
  case pause
  /// Links between nodes are blocked in one direction.
  case oneWay = "one-way"
  /// Nodes are partitioned from the services.
  case services

  /// The kinds that affect a node's process rather than its links.
  package static let ofNodes: Set<FaultKind> = [.kill, .pause]

  /// For this long after a pause, a node cannot tell new requests from those that have waited, and may answer neither.
  package static let resumeNanoseconds: UInt64 = 500_000_000

  /// Whether this kind blocks links between nodes.
  package var blocksLinks: Bool { self == .partition || self == .oneWay }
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
  case oneWay(OneWayPartition)
  case healOneWay
  /// These nodes are partitioned from the services.
  case partitionServices([Int])
  case healServices

  /// The kind of fault that this event begins or ends.
  package var kind: FaultKind {
    switch self {
    case .partition, .heal: .partition
    case .kill, .restart: .kill
    case .pause, .resume: .pause
    case .oneWay, .healOneWay: .oneWay
    case .partitionServices, .healServices: .services
    }
  }

  /// The event that ends this fault; `nil` if this event itself ends a fault.
  package var ending: FaultEvent? {
    switch self {
    case .partition: .heal
    case .kill(let nodes): .restart(nodes)
    case .pause(let nodes): .resume(nodes)
    case .oneWay: .healOneWay
    case .partitionServices: .healServices
    case .heal, .restart, .resume, .healOneWay, .healServices: nil
    }
  }

  package var isWithoutEffect: Bool {
    switch self {
    case .partition(let grudge): grudge.links.isEmpty
    case .kill(let nodes), .pause(let nodes), .partitionServices(let nodes): nodes.isEmpty
    case .oneWay(let cut): cut.links.isEmpty
    case .heal, .restart, .resume, .healOneWay, .healServices: false
    }
  }
}
