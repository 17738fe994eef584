/// The layout that the `--help` of every program and subcommand must have.
public enum HelpLayout {
  /// Returns the lines that exceed 80 columns, and a complaint if three examples do not follow the title.
  public static func problems(in help: String) -> [String] {
    let lines = help.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
    // An example is a comment and a command, whose continuation lines are indented further.
    let examples = lines.dropFirst(3).prefix { !$0.isEmpty }.filter { !$0.hasPrefix("    ") }
    let hasExamples =
      lines.dropFirst().starts(with: ["", "Examples:"])
      && examples.map { $0.hasPrefix("  # ") } == [true, false, true, false, true, false]
    return lines.filter { $0.count > 80 } + (hasExamples ? [] : ["three examples must come first"])
  }
}
