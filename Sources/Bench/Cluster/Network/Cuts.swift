/// The reason for a cut; links are healed by reason.
///
/// Each has a bit of its own.
package enum CutCause: UInt8, CaseIterable, Sendable {
  /// A partition, as Maelstrom makes them.
  case partition = 1
  /// Links between nodes that are cut in one direction.
  case oneWay = 2
  /// Nodes that do not reach the services, nor the services them.
  case services = 4
}

/// Which links are cut now, and why.
struct Cuts {
  /// For each link, a bit for each cause.
  private var causes: [UInt8]

  init(endpointCount: Int) {
    causes = Array(repeating: 0, count: endpointCount * endpointCount)
  }

  func isCut(_ link: Int) -> Bool { causes[link] != 0 }

  mutating func cut(_ link: Int, _ cause: CutCause) { causes[link] |= cause.rawValue }

  /// Heals every link that was cut for a cause and for no other.
  mutating func heal(_ cause: CutCause) {
    for link in causes.indices { causes[link] &= ~cause.rawValue }
  }
}
