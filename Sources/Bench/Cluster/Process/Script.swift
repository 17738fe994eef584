import MKPlatform

/// Determines from a program's first bytes how it is executed.
package enum Script {
  /// Returns whether a file is text, as opposed to a binary, which has null bytes near its start.
  package static func isText(at path: String) -> Bool {
    Paths.firstBytes(256, of: path).map { !$0.isEmpty && !$0.contains(0) } ?? false
  }
}
