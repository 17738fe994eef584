/// The reason why a link is blocked; each reason is healed separately.
///
/// Each raw value is a distinct bit.
package enum BlockCause: UInt8, CaseIterable, Sendable {
  /// A partition of the kind that Maelstrom creates.
  case partition = 1
  /// An asymmetric partition between nodes.
  case oneWay = 2
  /// A partition between nodes and the services, in both directions.
  case services = 4
}

/// The links that are currently blocked, and why.
struct BlockedLinks {
  /// For each link, a bit for each cause.
  private var causes: [UInt8]

  init(endpointCount: Int) {
    causes = Array(repeating: 0, count: endpointCount * endpointCount)
  }

  func isBlocked(_ link: Int) -> Bool { causes[link] != 0 }

  mutating func block(_ link: Int, _ cause: BlockCause) { causes[link] |= cause.rawValue }

  /// Clears `cause` on every link; a link stays blocked if it has another cause.
  mutating func heal(_ cause: BlockCause) {
    for link in causes.indices { causes[link] &= ~cause.rawValue }
  }
}
