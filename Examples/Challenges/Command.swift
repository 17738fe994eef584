import MKCommandOptions

/// A parsed command line: `maelstrom-challenges CHALLENGE [options]`.
enum Command {
  case run(Challenge, Options)
  /// Prints a text and exits.
  case print(String)

  /// Reads a command line, without the program's own name.
  ///
  /// - Throws: `UsageError` for an unknown challenge or an invalid option.
  init(_ words: some Collection<String>) throws(UsageError) {
    switch words.first {
    case nil: throw UsageError(message: "missing the name of a challenge; --help lists them")
    case "--help", "-h": self = .print(Self.help)
    case "--version": self = .print(Self.version)
    case let name?:
      guard let challenge = Challenge.all.first(where: { $0.name == name }) else {
        throw UsageError(message: "unknown challenge \"\(name)\"; --help lists them")
      }
      let table = challenge.table
      switch try table.parse(words.dropFirst()) {
      case .run(let options): self = .run(challenge, options)
      case .help: self = .print(table.help)
      case .version: self = .print(Self.version)
      }
    }
  }

  private static let version = "maelstrom-challenges \(PackageVersion.text)"

  private static let help = """
    maelstrom-challenges: nodes for Fly.io's Gossip Glomers challenges

    \(Challenge.all[0].examples)

    usage: maelstrom-challenges CHALLENGE [options]

    Challenges
    \(Challenge.all.map(\.line).joined(separator: "\n"))

    maelstrom-challenges CHALLENGE --help lists the options of a challenge.
    """
}

extension Challenge {
  /// The challenge's line in the help.
  fileprivate var line: String {
    func column(_ text: String, _ width: Int) -> String {
      text + String(repeating: " ", count: max(width - text.count, 1))
    }
    return "  " + column(name, 19) + column(number, 7) + summary
  }

  fileprivate var examples: String {
    let workload: String = name == "g-counter-kv" ? "g-counter" : name
    return """
      Examples:
        # Test the \(name) node with the bench
        stress -w \(workload) --bin ./maelstrom-challenges -- \(name)
        # Test a cluster of three such nodes with Maelstrom
        maelstrom test -w \(workload) --bin ./maelstrom-challenges \\
          --node-count 3 --concurrency 2n --time-limit 10 -- \(name)
        # Serve requests from a file
        maelstrom-challenges \(name) < requests.ndjson
      """
  }

  fileprivate var table: OptionTable<Options> {
    OptionTable(
      options, defaults: Options(),
      helpText: .init(
        introduction: """
          \(name): \(summary)

          \(examples)

          usage: maelstrom-challenges \(name)\(options.isEmpty ? "" : " [options]")
          """,
        conclusion: "The node serves requests until standard input ends."))
  }
}
