import Platform

/// Determines from a program's first bytes how it is executed.
package enum Script {
  /// Returns whether a file is text, as opposed to a binary, which has null bytes near its start.
  package static func isText(at path: String) -> Bool {
    Paths.firstBytes(256, of: path).map { !$0.isEmpty && !$0.contains(0) } ?? false
  }

  /// Returns the interpreter named after `#!` on the first line, or `nil` if there is none.
  package static func interpreter(of path: String) -> String? {
    guard let start = Paths.firstBytes(256, of: path), start.starts(with: "#!".utf8) else {
      return nil
    }
    let line = start.dropFirst(2).prefix(while: { $0 != 0x0A })
    return PrintableText.of(line).split(separator: " ").first.map { String($0) }
  }
}
