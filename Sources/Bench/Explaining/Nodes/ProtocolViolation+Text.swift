import MKCluster

extension ProtocolViolation {
  /// `not-json by n0 at 1.20 s`.
  package var title: String { "\(kind.name) by \(node) at \(Quantity.duration(time))" }

  /// Describes the violation and its effect in Maelstrom, word-wrapped if a terminal's width is given.
  package func text(columnCount: Int? = nil) -> String {
    func fitted(_ sentence: String, indent: Int) -> String {
      let width: Int = columnCount == nil ? .max : TerminalColumns.sentence(within: columnCount)
      return TerminalColumns.wrapped(sentence, head: "", indent: indent, columnCount: width)
    }
    let heading: String = "\(title): \(kind.rule)" + (detail.isEmpty ? "" : " (\(detail))")
    return fitted(heading, indent: 0) + (line.isEmpty ? "\n" : "\n  \(line)\n")
      + fitted(kind.verdictOfMaelstrom, indent: 2)
  }
}

extension ProtocolViolations {
  /// Describes the first violation of a kind, quotes the next few that differ, and counts the rest.
  package func text(of kind: ProtocolViolationKind, columnCount: Int?) -> String {
    var shown: [ProtocolViolation] = []
    for example in examples where example.kind == kind && shown.count < 3 {
      let isNew: Bool = shown.allSatisfy { $0.node != example.node || $0.detail != example.detail }
      if isNew { shown.append(example) }
    }
    guard let first: ProtocolViolation = shown.first else { return "" }
    var lines: [String] = [first.text(columnCount: columnCount)]
    for other in shown.dropFirst() {
      lines.append("  \(other.title)" + (other.detail.isEmpty ? "" : " (\(other.detail))"))
      if !other.line.isEmpty { lines.append("    \(other.line)") }
    }
    let restCount: Int = count(of: kind) - shown.count
    if restCount > 0 { lines.append("  … and \(Quantity.grouped(restCount)) more") }
    return lines.joined(separator: "\n") + "\n"
  }
}
