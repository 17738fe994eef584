/// A program's command line.
package enum CommandLineWords {
  /// The words after the program's own name.
  ///
  /// - Throws: `UsageError` if even the name is missing. On Linux, Swift reads the command line
  ///   from /proc; without that mount, every option would be silently ignored.
  package static func read(
    from arguments: [String] = CommandLine.arguments
  ) throws(UsageError) -> [String] {
    guard !arguments.isEmpty else {
      throw UsageError(
        message: "cannot read the command line; on Linux, /proc must be mounted")
    }
    return Array(arguments.dropFirst())
  }

  /// Returns whether the words before `--` include this option.
  package static func contain(_ option: String, in words: [String]) -> Bool {
    words.prefix { $0 != "--" }.contains { $0 == option || $0.hasPrefix(option + "=") }
  }
}
