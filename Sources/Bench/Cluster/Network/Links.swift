/// A set of directed links between numbered endpoints.
package struct Links: Equatable, Sendable {
  package let endpointCount: Int
  /// Whether each link is in the set, indexed by `source * endpointCount + destination`.
  private var contained: [Bool]

  package init(endpointCount: Int) {
    self.endpointCount = endpointCount
    contained = Array(repeating: false, count: endpointCount * endpointCount)
  }

  package var isEmpty: Bool { !contained.contains(true) }

  package func contains(from source: Int, to destination: Int) -> Bool {
    contained[index(source, destination)]
  }

  package mutating func insert(from source: Int, to destination: Int) {
    contained[index(source, destination)] = true
  }

  /// Adds the links between two endpoints, in both directions.
  package mutating func insert(between one: Int, and other: Int) {
    insert(from: one, to: other)
    insert(from: other, to: one)
  }

  private func index(_ source: Int, _ destination: Int) -> Int {
    precondition(source >= 0 && source < endpointCount, "the sender does not exist")
    precondition(destination >= 0 && destination < endpointCount, "the receiver does not exist")
    return source * endpointCount + destination
  }
}
