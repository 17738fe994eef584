import MKPlatform

/// The lines of a node's standard error that a report quotes.
package struct StderrExcerpt: Equatable, Sendable {
  package let node: String
  package let lines: [String]

  package init(node: String, lines: [String]) {
    self.node = node
    self.lines = lines
  }

  /// Whether the lines report an exception or a panic.
  package var reportsError: Bool { lines.contains { StderrTail.reportsError(Array($0.utf8)[...]) } }

  /// The excerpt for a terminal, with a final newline.
  package var text: String {
    "\(node)'s last lines on stderr:\n" + lines.joined(separator: "\n") + "\n"
  }
}
