import MKNodeServices

/// A sender or receiver of messages.
package enum Endpoint: Equatable, Hashable, Sendable {
  /// A node under test, identified by its number.
  case node(Int)
  /// One of Maelstrom's services.
  case service(Services.Name)
  /// A client, identified by the number in its name.
  case client(Int)
}

/// The numbering of endpoints in link tables: first the nodes, then the services.
///
/// Clients have no number, because they are never partitioned.
package struct EndpointNumbers: Equatable, Sendable {
  package let nodeCount: Int

  package init(nodeCount: Int) { self.nodeCount = nodeCount }

  package var count: Int { nodeCount + Services.Name.allCases.count }

  /// Returns the number of an endpoint, or `nil` for a client.
  ///
  /// - Precondition: if the endpoint is a node, that node exists.
  package func number(of endpoint: Endpoint) -> Int? {
    switch endpoint {
    case .node(let node):
      precondition(node >= 0 && node < nodeCount, "the node does not exist")
      return node
    case .service(let name): return number(of: name)
    case .client: return nil
    }
  }

  package func number(of name: Services.Name) -> Int {
    switch name {
    case .linearizable: nodeCount
    case .sequential: nodeCount + 1
    case .lastWriteWins: nodeCount + 2
    case .timestamps: nodeCount + 3
    }
  }

  /// Returns the endpoint with this number.
  ///
  /// - Precondition: `number` is in `0..<count`.
  package func endpoint(_ number: Int) -> Endpoint {
    number < nodeCount ? .node(number) : .service(Services.Name.allCases[number - nodeCount])
  }
}

extension Endpoint {
  /// The endpoint's name on the wire.
  package var name: String {
    switch self {
    case .node(let node): "n\(node)"
    case .service(let service): service.rawValue
    case .client(let client): "c\(client)"
    }
  }
}
