import MKPlatform

/// One occurrence of a protocol violation.
package struct ProtocolViolation: Equatable, Sendable {
  package let kind: ProtocolViolationKind
  /// The name of the node that violated the protocol.
  package let node: String
  /// Nanoseconds since the run began.
  package let time: UInt64
  /// The offending byte, key or value; empty if the kind needs no further detail.
  package let detail: String
  /// The offending line, made printable by `PrintableText` and truncated to a readable length.
  package let line: String
}

/// The protocol violations of a run: a count of all, and the first few of each kind in full.
package struct ProtocolViolations: Equatable, Sendable {
  package static let exampleCountMax = 5
  /// The length at which a stored line is truncated, in bytes.
  private static let lineByteCountMax = 2000

  package private(set) var examples: [ProtocolViolation] = []
  package private(set) var counts: [ProtocolViolationKind: Int] = [:]
  /// The kinds that occurred, in order of first occurrence.
  package private(set) var kinds: [ProtocolViolationKind] = []

  package init() {}

  /// Records a violation.
  ///
  /// - Returns: the violation if it is among the first of its kind, so that the caller can report it
  ///   immediately.
  @discardableResult
  package mutating func add(
    _ kind: ProtocolViolationKind, of node: String, time: UInt64, detail: String = "",
    line: RawSpan? = nil
  ) -> ProtocolViolation? {
    counts[kind, default: 0] += 1
    if counts[kind] == 1 { kinds.append(kind) }
    guard counts[kind, default: 0] <= Self.exampleCountMax else { return nil }
    var text = ""
    if let line { text = PrintableText.of(line, byteCountMax: Self.lineByteCountMax) }
    let violation = ProtocolViolation(
      kind: kind, node: node, time: time,
      detail: PrintableText.of(detail, byteCountMax: Self.lineByteCountMax),
      line: text)
    examples.append(violation)
    return violation
  }

  package func count(of kind: ProtocolViolationKind) -> Int { counts[kind, default: 0] }

  package func contains(_ consequence: ProtocolViolationKind.Consequence) -> Bool {
    kinds.contains { $0.consequence == consequence }
  }

  /// Whether a node exited, or did something after which Maelstrom would not read its output.
  package var hasLostNode: Bool { contains(.failsTest) || contains(.mutesNode) }
}
