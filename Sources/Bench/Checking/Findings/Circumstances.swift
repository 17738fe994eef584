/// The properties of a run that can give rise to anomalies.
package struct Circumstances: OptionSet, Sendable {
  package let rawValue: UInt16

  package init(rawValue: UInt16) { self.rawValue = rawValue }

  // Circumstances that the history shows.

  package static let severalNodes: Circumstances = .init(rawValue: 1 << 0)
  /// Several clients sent records or added values at the same time.
  package static let overlap: Circumstances = .init(rawValue: 1 << 1)
  /// Some operations were refused with a definite error.
  package static let refusals: Circumstances = .init(rawValue: 1 << 2)

  // Circumstances that only the network shows; see `RunConditions`.

  /// Some messages of nodes did not arrive.
  package static let lostMessages: Circumstances = .init(rawValue: 1 << 3)
  /// Nodes sent messages to each other.
  package static let nodeMessages: Circumstances = .init(rawValue: 1 << 4)
  /// Nodes wrote to a key-value service.
  package static let services: Circumstances = .init(rawValue: 1 << 5)
  /// A fault killed a node.
  package static let restarts: Circumstances = .init(rawValue: 1 << 6)
  /// There were several nodes, and none sent a message to another node or to a service.
  package static let silence: Circumstances = .init(rawValue: 1 << 7)
  /// A fault can account for `lostMessages`, which may otherwise only have been in flight when the run ended.
  package static let droppedMessages: Circumstances = .init(rawValue: 1 << 8)

  /// What is assumed of a run whose history and network are unknown.
  package static let all: Circumstances = [
    .severalNodes, .overlap, .refusals, .lostMessages, .nodeMessages,
  ]
}
