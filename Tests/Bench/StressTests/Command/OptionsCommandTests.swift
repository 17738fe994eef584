import Foundation
import MKCommandOptions
import MKExplaining
import TestSupport
import Testing

@testable import MKCluster
@testable import MKDriving
@testable import MKPlatform
@testable import MKStress

/// Checks against the parser that the command that repeats a run omits no option.
@Suite(.waiting) struct OptionsCommandTests {
  /// A value of each option that is not the default.
  private static let examples = [
    "--bin": "./a node's", "--node-count": "3",
    "--latency": "12.5", "--latency-dist": "uniform", "--delivery": "ideal",
    "--nemesis": "kill,partition", "--nemesis-interval": "2.5", "--loss": "0.1",
    "--duplicate": "0.2", "--reorder": "0.3", "--seq-kv": "worst", "--recovery": "0",
    "--args": "a b", "--stderr": "-e",
    "--time-limit": "0.5", "--pacing": "bursts",
    "--count": "7", "--rate": "12345.5", "--concurrency": "3", "--seed": "18446744073709551615",
    "--key-count": "3", "--max-writes-per-key": "4", "--poll-ratio": "0.1",
    "--assign-ratio": "1e-05", "--crash-ratio": "0.3", "--crash-interval": "2.5",
    "--payload": "json",
    "--payload-bytes": "100", "--assert": "p99 < 5ms", "--report": "r $x.html",
    "--workload": "echo", "--topology": "line", "--read-ratio": "0.25", "--max-txn-length": "3",
    "--availability": "total", "--shrink-time": "5", "--replay": "r.ndjson",
    "--consistency-models": "read-atomic, read-committed",
    "--history": "--json", "--json": "a\nb\u{202E}'\\.json",
  ]

  /// A command line for each option, with a workload if the option needs one.
  private static let single: [[String]] = Options.table.options.map { option in
    let word = option.placeholder == nil ? "" : "=\(examples[option.name] ?? "")"
    let owner = WorkloadName.allCases.first { $0.sections.contains(option.section) }
    let isForKafka = owner == nil || owner == .kafka
    return [option.name + word] + (isForKafka ? [] : ["--workload=\(owner?.rawValue ?? "")"])
  }

  @Test(arguments: single)
  func everyOptionByItselfIsInTheCommand(words: [String]) throws {
    let options = try Options.table.parsed(words)
    #expect(options != Options())
    #expect(try Options.table.parsed(options.words) == options, "\(options.words)")
    let name = words[0].prefix { $0 != "=" }
    #expect(options.command.contains(name == "--args" ? "-- a b" : name))
  }

  /// A field of the options that no option in the table sets would be left out of the command.
  @Test func everyFieldIsSetBySomeOptionOfTheTable() throws {
    var changed: Set<String> = []
    for words in Self.single {
      let fields = zip(Self.fields(of: try Options.table.parsed(words)), Self.fields(of: Options()))
      for (field, initial) in fields where field.text != initial.text { changed.insert(field.name) }
    }
    // These come from the file of --replay, or are set by --shrink for its trials.
    changed.formUnion(["replay", "held", "trial"])
    #expect(changed == Set(Self.fields(of: Options()).map(\.name)))
  }

  @Test func allOptionsSurviveARoundTripThroughAShell() throws {
    let conflicting = ["--log-stderr", "--workload=echo"]
    let words = Self.single.filter { $0.count == 1 }.joined().filter { !conflicting.contains($0) }
    let all = try Options.table.parsed(
      words + ["--assert=rate>1", "--", "", "x y", "--rate", "\u{1B}[31m", "é*"])
    #expect(try Options.table.parsed(all.words) == all)
    // Bash supports `$'…'`, which POSIX specifies since 2024.
    let process = Process()
    process.executableURL = URL(fileURLWithPath: "/bin/bash")
    process.arguments = ["-c", "stress() { printf '%s\\0' \"$@\"; }; \(all.command)"]
    let output = Foundation.Pipe()
    process.standardOutput = output
    try process.run()
    let bytes = try output.fileHandleForReading.readToEnd() ?? Data()
    process.waitUntilExit()
    let read = String(decoding: bytes, as: UTF8.self).split(
      separator: "\0", omittingEmptySubsequences: false
    ).dropLast().map(String.init)
    #expect(try Options.table.parsed(read) == all)
    #expect(!all.command.unicodeScalars.contains(where: PrintableText.isEscaped))
  }

  @Test func defaultOptionsAreOmitted() { #expect(Options().command == "stress") }

  @Test(arguments: [
    ("a-b_c./:,+@%=9", "a-b_c./:,+@%=9"), ("", "''"), ("a b", "'a b'"), ("it's", #"'it'\''s'"#),
    ("$HOME `x` \"\\", "'$HOME `x` \"\\'"), ("~", "'~'"), ("a\nb", #"$'a\012b'"#),
    ("\u{202E}'", #"$'\342\200\256\''"#),
  ])
  func aWordIsQuotedIfAShellWouldInterpretIt(word: String, quoted: String) {
    #expect(ShellWord.quoted(word) == quoted)
  }

  /// The stored properties, with nested option groups flattened.
  private static func fields(of options: Options) -> [(name: String, text: String)] {
    Mirror(reflecting: options).children.flatMap { child in
      switch child.value {
      case is KeyOptions, is KafkaOptions, is SetOptions, is TransactionOptions,
        is NetworkOptions, is FaultOptions:
        break
      default: return [(child.label ?? "", String(describing: child.value))]
      }
      return Mirror(reflecting: child.value).children.map {
        ($0.label ?? "", String(describing: $0.value))
      }
    }
  }
}
