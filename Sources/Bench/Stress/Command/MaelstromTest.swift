import CommandOptions
import Driving
import Foundation
import Platform

// Command lines from Maelstrom's documentation and Fly.io's pages run unchanged, with `maelstrom`
// replaced by `stress`. The word `test` selects Maelstrom's defaults and its parsing rules:
//
// - if an option is repeated, the last value counts;
// - an option of another workload is ignored;
// - arguments between the options go to the node, like those after `--`.

/// The options of `stress test`.
struct MaelstromTest: Equatable, Sendable {
  var options: Options
  /// The number of consecutive runs, which stop at the first failure.
  var runCount = 1
  /// The node names that were given explicitly.
  var nodeNames: [String] = []
  /// The options that were given but are ignored here.
  var passedOver: [String] = []

  private static let defaults = {
    var options = Options()
    options.workload = .linKV
    options.nodeCount = 5
    options.ratePerSecond = 5
    options.pacing = .bursts
    options.timeLimitSeconds = 60
    options.concurrency = .clientsPerNode(1)
    return MaelstromTest(options: options)
  }()

  /// Parses the arguments after `test`.
  ///
  /// - Returns: `nil` if help was requested, which is then printed.
  /// - Throws: `UsageError` if Maelstrom would also reject the arguments.
  static func parse(_ words: [String]) throws(UsageError) -> MaelstromTest? {
    switch try table.parse(words) {
    case .help, .version:
      print(table.help)
      return nil
    case .run(var test):
      if !test.nodeNames.isEmpty { test.options.nodeCount = test.nodeNames.count }
      // If the latency is at least the mean gap, operations overlap in the network anyway. Bursts would then
      // only improve, artificially, what such runs measure: stable latencies and messages per operation.
      let latencyInGaps: Double =
        test.options.network.latency / 1000 * (test.options.ratePerSecond ?? 0)
      if latencyInGaps >= 1, !CommandLineWords.contain("--pacing", in: words) {
        test.options.pacing = .random
      }
      return test
    }
  }

  /// Warnings about arguments that have no effect here, or a different one.
  var remarks: [String] {
    var remarks: [String] = []
    let options = passedOver.joined(separator: ", ")
    if !passedOver.isEmpty { remarks.append("\(options): of no use here, and passed over") }
    let names = NodeNames(count: nodeNames.count).all
    if nodeNames != names {
      remarks.append("the nodes are called \(names.joined(separator: ", ")) here")
    }
    return remarks
  }

  // MARK: The options

  private static let table = OptionTable(
    Options.rows.map { $0.part(of: \.options) } + rows, defaults: defaults,
    helpText: OptionTable<MaelstromTest>.HelpText(
      introduction: """
        stress test: runs a command line of Maelstrom's

        usage: stress test [options] [arguments for the node]

        What is in brackets below holds without the word test. With it there are lin-kv, five nodes, a client
        for each, 5 operations a second and 60 s, as in Maelstrom. The pacing is bursts, or random
        if --latency is at least the mean gap between operations.
        """,
      conclusion: "Exit status: as without the word test."),
    takeRest: { $0.options.programArguments += $1 },
    check: { test, given throws(UsageError) in try Options.checkValues(test.options, given: given)
    },
    isLenient: true)

  private static let rows: [Option<MaelstromTest>] =
    [
      .value(
        "--test-count", "N", .maelstrom, ["runs, one after the other while they are valid (1)"],
        .integer(1...1_000_000), \.runCount),
      .list(
        "--node", short: "-n", "NAME", .maelstrom, ["a node more; may be repeated"],
        add: { test, name throws(UsageError) in test.nodeNames.append(name) },
        setting: { .list($0.nodeNames) }),
      .list(
        "--nodes", "LIST", .maelstrom, ["the nodes, with commas between"],
        add: { test, list throws(UsageError) in
          test.nodeNames = list.split(separator: ",").map(String.init)
        }),
      .list(
        "--nodes-file", "FILE", .maelstrom, ["a file with the name of a node in each line"],
        add: { test, path throws(UsageError) in
          guard let text = try? TextFile.contents(of: path) else {
            throw UsageError(message: "--nodes-file \(path) cannot be read")
          }
          test.nodeNames = String(decoding: text, as: UTF8.self).split(whereSeparator: \.isNewline)
            .map(String.init)
        }),
    ]
    + ["--username", "--password", "--ssh-private-key"].map { name in
      .list(
        name, "TEXT", .jepsen, ["passed over"],
        add: { test, _ throws(UsageError) in test.passedOver.append(name) })
    }
    + [
      "--no-ssh", "--strict-host-key-checking", "--logging-json", "--leave-db-running",
    ].map { name in
      .flag(name, .jepsen, ["passed over"], \.[passesOver: name])
    }

  private subscript(passesOver name: String) -> Bool {
    get { passedOver.contains(name) }
    set { if newValue { passedOver.append(name) } }
  }
}

extension OptionSection {
  fileprivate static let maelstrom = OptionSection("Maelstrom's own")
  fileprivate static let jepsen = OptionSection(
    "Jepsen's, for machines that there are none of here")
}
