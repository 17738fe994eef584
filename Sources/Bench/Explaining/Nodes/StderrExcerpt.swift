/// The lines of a node's standard error that a report quotes.
package struct StderrExcerpt: Equatable, Sendable {
  /// Phrases with which Python, Go, Rust, Java and Ruby report an uncaught error.
  private static let errorPhrases: [String] = [
    "Traceback (most recent call last)", "panic: ", "fatal error: ", "panicked at ",
    "Exception in thread ", "terminated with exception",
  ]

  package let node: String
  package let lines: [String]

  package init(node: String, lines: [String]) {
    self.node = node
    self.lines = lines
  }

  /// Whether the lines report an exception or a panic.
  package var reportsError: Bool {
    lines.contains { line in
      // JavaScript begins with the name of the error: `TypeError: …`.
      line.prefix { $0 != " " }.hasSuffix("Error:")
        || Self.errorPhrases.contains { line.firstRange(of: $0) != nil }
    }
  }

  /// The excerpt for a terminal, with a final newline.
  package var text: String {
    "\(node)'s last lines on stderr:\n" + lines.joined(separator: "\n") + "\n"
  }
}
