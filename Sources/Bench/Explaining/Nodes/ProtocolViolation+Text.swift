import Checking
import Cluster

extension ProtocolViolation {
  /// Describes the violation and its effect in Maelstrom, word-wrapped if a terminal's width is given.
  package func text(columnCount: Int? = nil) -> String {
    func fitted(_ sentence: String, indent: Int) -> String {
      let width: Int = columnCount == nil ? .max : TerminalColumns.sentence(within: columnCount)
      return TerminalColumns.wrapped(sentence, head: "", indent: indent, columnCount: width)
    }
    let heading: String =
      "\(kind.name) by \(node) at \(Quantity.duration(time)): \(kind.rule)"
      + (detail.isEmpty ? "" : " (\(detail))")
    return fitted(heading, indent: 0) + (line.isEmpty ? "\n" : "\n  \(line)\n")
      + fitted(kind.verdictOfMaelstrom, indent: 2)
  }
}
