// A program defines each of its options once, as a row of a table. The table provides
//
//     parse      a command line ─▶ options, or a usage error
//     help       what `--help` prints
//     words      options ─▶ an equivalent command line
//
// so none of the three can omit an option.

/// The options of a program, each described once.
package struct OptionTable<Options: Equatable & Sendable>: Sendable {
  /// The result of parsing a command line.
  package enum Invocation: Equatable {
    case run(Options)
    case help
    case version
  }

  /// The text before and after the options in the help.
  package struct HelpText: Sendable {
    /// The program's purpose and usage.
    let introduction: String
    let conclusion: String

    package init(introduction: String, conclusion: String) {
      self.introduction = introduction
      self.conclusion = conclusion
    }
  }

  /// All options, in the order of the help.
  package let options: [Option<Options>]
  package let defaults: Options
  let helpText: HelpText
  /// Receives the words after `--`; `nil` if the program accepts none.
  let takeRest: (@Sendable (inout Options, ArraySlice<String>) -> Void)?
  /// Throws if options contradict each other; `given` has the names on the command line.
  let check: @Sendable (Options, _ given: Set<String>) throws(UsageError) -> Void

  /// Whether the command line is parsed as Maelstrom does: the last value of a repeated option
  /// wins, and positional words are treated like those after `--`.
  let isLenient: Bool

  package init(
    _ options: [Option<Options>], defaults: Options, helpText: HelpText,
    takeRest: (@Sendable (inout Options, ArraySlice<String>) -> Void)? = nil,
    check: @escaping @Sendable (Options, _ given: Set<String>) throws(UsageError) -> Void = {
      _, _ throws(UsageError) in
    },
    isLenient: Bool = false
  ) {
    self.options = options
    self.defaults = defaults
    self.helpText = helpText
    self.takeRest = takeRest
    self.check = check
    self.isLenient = isLenient
  }

  package subscript(name: String) -> Option<Options>? {
    options.first { $0.name == name || $0.shortName == name }
  }

  /// The words that parse back to these options, without those after `--`.
  package func words(for options: Options) -> [String] {
    self.options.flatMap { $0.words(for: options, unlike: defaults) }
  }
}
