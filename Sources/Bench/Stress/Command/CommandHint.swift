import MKCommandOptions
import MKDriving
import MKExplaining
import MKLibc
import MKPlatform

/// Detects common mistakes in a command line, and suggests commands that work.
///
///     stress 5A                            stress 5a
///     stress 5                             stress 5a, stress 5b and stress 5c
///     stress echo                          stress -w echo
///     stress 5a ./node.py                  stress 5a --bin ./node.py
///     stress 5a python3 node.py            stress 5a --bin /usr/bin/python3 -- node.py
///     stress 5a --bin "python3 node.py"    stress 5a --bin /usr/bin/python3 -- node.py
struct CommandHint {
  /// The interpreters of scripts that the system cannot start, by the ending of their names.
  private static let interpreters: [(suffix: String, name: String)] = [
    (".py", "python3"), (".js", "node"), (".rb", "ruby"), (".sh", "sh"),
  ]

  /// The subcommand and the challenge.
  private var commands: [String]
  /// The options other than `--bin`, with their values.
  private var options: [String] = []
  private var hasUnknownOption: Bool = false
  private var bin: String?
  /// The other words before `--`, and those after it.
  private var arguments: [String] = []
  private let nodeArguments: [String]

  /// Throws an error with the corrected command line if `words` has one of these mistakes.
  static func check(_ words: [String]) throws {
    let line: CommandHint = CommandHint(words)
    // The word after an unknown option may be its value, and the parser names that mistake.
    if line.hasUnknownOption { return }
    try line.checkName()
    guard let corrected: String = line.withCorrectedProgram else { return }
    guard let bin: String = line.bin else {
      throw UsageError(message: "name the node's executable with --bin:\n  \(corrected)")
    }
    throw BenchFailure(
      "--bin \(bin): no such file; --bin takes the path of an executable, and its arguments "
        + "follow --:\n  \(corrected)")
  }

  private init(_ words: [String]) {
    commands = words.prefix {
      ["test", "all", "hunt"].contains($0) || GossipChallenge.named($0) != nil
    }
    var rest: ArraySlice<String> = words.dropFirst(commands.count)
    while let word: String = rest.popFirst(), word != "--" {
      if word == "--bin" || word.hasPrefix("--bin=") {
        bin = word == "--bin" ? rest.popFirst() ?? "" : String(word.trimmingPrefix("--bin="))
      } else if word.hasPrefix("-") {
        let name: String = String(word.prefix { $0 != "=" })
        if MaelstromTest.table[name] == nil, name != "--no-fail-fast" { hasUnknownOption = true }
        let hasValue: Bool = MaelstromTest.table[word]?.placeholder != nil
        options += [word, hasValue ? rest.popFirst() : nil].compactMap(\.self)
      } else {
        arguments.append(word)
      }
    }
    nodeArguments = Array(rest)
  }

  /// The command line with a program and its arguments.
  private func text(running node: [String]) -> String {
    let program: [String] = node.isEmpty ? [] : ["--bin", node[0]]
    let rest: [String] = node.isEmpty ? arguments + nodeArguments : Array(node.dropFirst())
    return ShellWord.command(
      ["stress"] + commands + options + program + (rest.isEmpty ? [] : ["--"] + rest))
  }

  // MARK: Challenges and workloads

  /// Throws if the first argument is meant as a challenge or a workload.
  private func checkName() throws(UsageError) {
    guard commands.isEmpty || commands == ["hunt"], let word: String = arguments.first else {
      return
    }
    let name: String = word.lowercased()
    let number: String = name.filter { !".-_ ".contains($0) }
    var line: CommandHint = self
    line.arguments.removeFirst()
    func text(commands: [String] = [], options: [String] = []) -> String {
      var corrected: CommandHint = line
      corrected.commands += commands
      corrected.options = options + line.options
      let node: [String] = bin.map { [$0] + line.arguments + nodeArguments } ?? []
      return "\n  " + (corrected.withCorrectedProgram ?? corrected.text(running: node))
    }
    let names: [String] = GossipChallenge.all.map(\.name)
    let parts: [String] = names.filter { $0.first?.isNumber == true && $0.dropLast() == number }
    let shown: String = PrintableText.of(word)
    if let challenge: String = names.first(where: { $0 == name || $0 == number }) {
      throw UsageError(
        message: "a challenge is named first, and in lower case:" + text(commands: [challenge]))
    } else if !number.isEmpty, !parts.isEmpty {
      throw UsageError(
        message: "challenge \(shown) has several parts:"
          + parts.map { text(commands: [$0]) }.joined())
    } else if WorkloadName(rawValue: name) != nil {
      // The options may name the workload already.
      let isNamed: Bool = ["-w", "--workload"].contains {
        CommandLineWords.contain($0, in: options)
      }
      if isNamed { return }
      throw UsageError(
        message: "\(shown) is a workload, which -w selects:" + text(options: ["-w", name]))
    } else if name.first?.isNumber == true, name.count <= 2, Paths.status(word) == nil {
      throw UsageError(
        message: "there is no challenge \(shown); the challenges are "
          + names.joined(separator: ", "))
    }
  }

  // MARK: The node's program

  /// The corrected command line if the program is named in a wrong way, and can be found.
  private var withCorrectedProgram: String? {
    if let bin, bin.isEmpty || Paths.status(bin) != nil { return nil }
    var node: [String] =
      (bin?.split(separator: " ").map(String.init) ?? []) + arguments + nodeArguments
    guard let name: String = node.first, WorkloadName(rawValue: name) == nil else { return nil }
    guard let program: String = Self.locate(name) else {
      // A program that is missing may only have to be built.
      return bin == nil && name.hasPrefix("./") && !arguments.isEmpty ? text(running: node) : nil
    }
    node[0] = program
    let isExecutable: Bool = Paths.allow(program, X_OK)
    if !isExecutable || ProgramError.shebangDefect(of: program) != nil,
      let interpreter: String = Self.interpreters.first(where: { program.hasSuffix($0.suffix) })
        .flatMap({ Self.locate($0.name) })
    {
      return text(running: [interpreter] + node)
    }
    return (isExecutable ? "" : ShellWord.command(["chmod", "+x", program]) + " && ")
      + text(running: node)
  }

  /// Returns the path of a regular file, or of the executable that a shell would find for this name.
  private static func locate(_ name: String) -> String? {
    let folders: [Substring] =
      name.contains("/") ? [] : (Environment["PATH"] ?? "").split(separator: ":")
    return ([name] + folders.map { "\($0)/\(name)" }).first { path in
      Paths.status(path).map { $0.st_mode & S_IFMT == S_IFREG } ?? false
        && (path == name || Paths.allow(path, X_OK))
    }
  }
}
