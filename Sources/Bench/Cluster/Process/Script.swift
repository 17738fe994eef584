import Platform

/// Finds out from a program's first bytes how it is run.
package enum Script {
  /// Whether a file is text: a program for another machine has zeros among its first bytes.
  package static func isText(at path: String) -> Bool {
    Paths.firstBytes(256, of: path).map { !$0.isEmpty && !$0.contains(0) } ?? false
  }

  /// The program that the first line names after `#!`; `nil` if it names none.
  package static func interpreter(of path: String) -> String? {
    guard let start = Paths.firstBytes(256, of: path), start.starts(with: "#!".utf8) else {
      return nil
    }
    let line = start.dropFirst(2).prefix(while: { $0 != 0x0A })
    return PrintableText.of(line).split(separator: " ").first.map { String($0) }
  }
}
