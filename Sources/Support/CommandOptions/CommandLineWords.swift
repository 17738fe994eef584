/// A program's command line.
package enum CommandLineWords {
  /// The words after the program's own name.
  ///
  /// - Throws: `UsageError` if there is not even a name. Swift reads the command line from /proc on Linux;
  ///   where that is not mounted, every option would be ignored in silence.
  package static func read(
    from arguments: [String] = CommandLine.arguments
  ) throws(UsageError) -> [String] {
    guard !arguments.isEmpty else {
      throw UsageError(
        message: "the command line cannot be read; on Linux, /proc has to be mounted for that")
    }
    return Array(arguments.dropFirst())
  }

  /// Whether the words before `--` name an option.
  package static func contain(_ option: String, in words: [String]) -> Bool {
    words.prefix { $0 != "--" }.contains { $0 == option || $0.hasPrefix(option + "=") }
  }
}
