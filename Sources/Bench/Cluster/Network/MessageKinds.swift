import MKPlatform

/// The kind of a message, determined by the `type` of its body.
package struct MessageKind: Hashable, Sendable {
  /// The index in `MessageKinds.names`.
  package let number: Int

  /// The kind of a message that has no type, or a new type once `MessageKinds.countMax` kinds exist.
  package static let other = MessageKind(number: 0)
}

/// The kinds of message observed between nodes.
package struct MessageKinds: Sendable {
  /// The maximum number of distinct kinds, including `other`.
  ///
  /// Nodes typically use a handful. The limit bounds memory use if a node invents a type for each message.
  package static let countMax = 64

  private var types: [[UInt8]] = [[]]

  package init() {}

  /// The number of kinds, including `other`.
  package var count: Int { types.count }

  /// The `type` of each kind, indexed by its number; the first is "other".
  package var names: [String] { types.indices.map { name(of: MessageKind(number: $0)) } }

  package func name(of kind: MessageKind) -> String {
    kind == .other ? "other" : String(decoding: types[kind.number], as: UTF8.self)
  }

  /// Returns the kind for the raw bytes of a `type` string, without quotes, and registers it if it is new.
  package mutating func kind(ofType type: RawSpan) -> MessageKind {
    for number in types.indices.dropFirst() {
      let known = types[number]
      if known.bytes.isEqual(to: type) { return MessageKind(number: number) }
    }
    guard types.count < Self.countMax, !type.isEmpty else { return .other }
    types.append(type.copy)
    return MessageKind(number: types.count - 1)
  }
}
