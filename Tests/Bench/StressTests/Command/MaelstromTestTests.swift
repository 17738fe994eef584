import Foundation
import MKCommandOptions
import TestSupport
import Testing

@testable import MKDriving
@testable import MKStress

/// Unchanged command lines from Maelstrom's documentation and Fly.io's pages.
@Suite struct MaelstromTestTests {
  private func options(_ line: String) throws -> Options {
    try #require(try MaelstromTest.parse(line.split(separator: " ").map(String.init))).options
  }

  @Test func maelstromsDefaultsApply() throws {
    let options = try options("--bin ./node")
    #expect(options.workload == .linKV && options.nodeCount == 5 && options.ratePerSecond == 5)
    #expect(options.timeLimitSeconds == 60 && options.concurrency == .clientsPerNode(1))
  }

  @Test func documentedCommandLinesAreAccepted() throws {
    #expect(
      try options("-w echo --bin demo/ruby/echo.rb --nodes n1 --time-limit 10").nodeCount == 1)
    #expect(try options("-w echo -n a --node b -n c").nodeCount == 3)
    let raft = try options("-w lin-kv --node-count 3 --concurrency 4n --rate 0 --log-stderr")
    #expect(raft.ratePerSecond == 0 && raft.clientCount == 12 && raft.standardError == .forwarded)
    let kafka = try options(
      "-w kafka --bin ./kafka --node-count 1 --concurrency 2n --time-limit 20 --rate 1000")
    #expect(kafka.workload == .kafka && kafka.clientCount == 2)
    let models = "--consistency-models snapshot-isolation --rate 100"
    #expect(
      try options("-w txn-list-append \(models)").transactions.models.strongest == .readAtomic)
  }

  @Test(arguments: [
    ("--nodes n1 --node-count 3", 3), ("--node-count=3 --nodes n1", 3),
    ("-n a -n b --node-count 5", 5), ("--nodes n1 –-node-count 3", 3),
    ("--nodes n1 -- --node-count 3", 1),
  ])
  func theNodeCountOverridesNodeNames(line: String, nodeCount: Int) throws {
    #expect(try options("-w echo " + line).nodeCount == nodeCount)
  }

  @Test(arguments: [
    ("n0\nn1\n \n", 2), ("\t\r\nn0\r\n \u{A0}\r\nn1\r\n ", 2), ("n0\n\nn1", 2),
    (" n0\nn1 \nnode 2\n", 3),
  ])
  func eachLineOfANodesFileIsANodeUnlessItIsBlank(text: String, nodeCount: Int) throws {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    let path = folder.path + "/nodes.txt"
    try Data(text.utf8).write(to: URL(fileURLWithPath: path))
    #expect(try MaelstromTest.parse(["--nodes-file", path])?.options.nodeCount == nodeCount)
  }

  @Test func theLastValueWinsAndPositionalArgumentsGoToTheNode() throws {
    let options = try options("-w echo --rate 10 serve --rate 20 fast --topology line -- --rate 1")
    #expect(options.ratePerSecond == 20 && options.workload == .echo)
    #expect(options.programArguments == ["serve", "fast", "--rate", "1"])
  }

  @Test func ignoredOptionsProduceWarnings() throws {
    let words = "--no-ssh --username root --logging-json --test-count 3 --nodes n1,n2"
    let test = try #require(try MaelstromTest.parse(words.split(separator: " ").map(String.init)))
    #expect(test.runCount == 3)
    #expect(
      test.warnings == [
        "ignoring --no-ssh, --username, --logging-json",
        "the nodes are named n0, n1",
      ])
    #expect(throws: UsageError.self) { try MaelstromTest.parse(["--frobnicate"]) }
  }
}

@Suite struct GossipChallengeTests {
  /// `scripts/maelstrom` runs the same challenges in Maelstrom.
  @Test func theMaelstromScriptDefinesTheSameChallenges() throws {
    let script = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
      .appendingPathComponent("../../../../scripts/maelstrom")
    let rows = try String(contentsOf: script, encoding: .utf8).split(separator: "\n")
      .map { $0.split(separator: "|").map { $0.trimmingCharacters(in: .whitespaces) } }
      .filter { $0.count == 3 && $0[2].hasPrefix("-w ") }
    #expect(rows.map { $0[0] } == GossipChallenge.all.map(\.name))
    for (row, challenge) in zip(rows, GossipChallenge.all) {
      #expect(row[2].trimmingCharacters(in: ["\""]) == challenge.words)
      let words: [String] = row[1].split(separator: " ").map { String($0) }
      #expect(Array(words.dropFirst()) == challenge.nodeArguments)
    }
  }

  private func test(_ challenge: GossipChallenge, _ line: String = "") throws -> MaelstromTest {
    let words = challenge.command(adding: line.split(separator: " ").map(String.init))
    return try #require(try MaelstromTest.parse(words))
  }

  @Test(arguments: [
    ("3d", "--bin x --seed 1 --strict --json r --log-net-send --time-limit 20 -- a", ""),
    ("3d", "--node-count 1 --time-limit 0.2", "--time-limit --node-count"),
    ("4", "--pacing even --seq-kv fresh", "--pacing --seq-kv"),
    ("6a", "--availability 0.5", "--availability"), ("5a", "--poll-ratio 0", "--poll-ratio"),
    ("6c", "--consistency-models read-uncommitted", "--consistency-models"),
    ("1", "--count 5", "--count"), ("1", "--replay x", "--replay"),
  ])
  func optionsThatChangeAChallengeAreFound(name: String, line: String, changed: String) throws {
    let challenge = try #require(GossipChallenge.named(name))
    let found = challenge.changedOptions(in: try test(challenge, line).options)
    #expect(found.joined(separator: " ") == changed)
  }

  @Test(.waiting, arguments: [("--nodes a,b", 2), ("--nodes a,b --node-count 1", 1)])
  func nodeNamesOverrideOnlyTheCountOfTheChallenge(added: String, nodeCount: Int) throws {
    let line = "1 \(added) --count 1 --quiet --json /dev/stdout"
    let run = try StressProcess.run(line.split(separator: " ").map(String.init))
    #expect(try (run.document()["nodes"] as? [Any])?.count == nodeCount, "\(run)")
  }

  @Test func onlyACompleteAndUnchangedChallengeIsPassed() throws {
    let (valid, invalid) = (SampleRun().judgement, try SampleRun.failed().judgement)
    let conclusions = [
      ChallengeResult("3d", [valid, valid], changed: [], isInterrupted: false),
      ChallengeResult("3d", [valid, invalid], changed: [], isInterrupted: false),
      ChallengeResult("3d", [valid], changed: [], isInterrupted: true),
      ChallengeResult("3d", [valid], changed: ["--rate"], isInterrupted: false),
    ]
    #expect(
      conclusions.map { $0.text.dropFirst("challenge 3d ".count) } == [
        "is passed", "is not passed", "was not completed: the run was interrupted",
        "was not run as specified: --rate changed",
      ])
  }

  @Test func aHelpShowsOnlyTheOptionsAndDefaultsThatApply() throws {
    func words(_ help: String) -> String {
      help.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }
    let help = words(try #require(GossipChallenge.named("5b")).table.help)
    #expect(help.contains("--poll-ratio") && help.contains("n1 and so on (default: 2)"))
    for name in ["--topology", "--max-txn-length", "--no-ssh"] { #expect(!help.contains(name)) }
    #expect(words(MaelstromTest.table.help).contains("are started (default: 60)"))
  }

  @Test func theSuggestedHuntUsesTheSameNode() throws {
    let challenge = try #require(GossipChallenge.named("3e"))
    let commands = try ["", "--bin ./n", "--bin ./n --seed 1 -- -v"].map {
      challenge.huntCommand(try test(challenge, $0).options)
    }
    #expect(commands == ["", " --bin ./n", " --bin ./n -- -v"].map { "stress hunt 3e" + $0 })
  }

  @Test func challenges3dAnd3eHaveASecondRunUnderPartitions() throws {
    for challenge in GossipChallenge.all {
      let first = try test(challenge)
      let second = challenge.partitionRun(after: first)?.options
      let hasLimits = ["3d", "3e"].contains(challenge.name)
      #expect(first.options.pacing == (hasLimits ? .random : .bursts))
      #expect((second?.faults.kinds == [.partition] && second?.assertions == []) == hasLimits)
    }
  }

  @Test func everyChallengeCanBeRun() throws {
    for challenge in GossipChallenge.all {
      let test = try #require(try MaelstromTest.parse(challenge.command(adding: ["--rate", "7"])))
      #expect(
        test.options.ratePerSecond == 7 && HelpLayout.problems(in: challenge.table.help) == [])
      #expect(test.options.assertions.map(\.text) == challenge.conditions)
    }
    let own = try #require(GossipChallenge.named("3e"))
    #expect(own.command(adding: []).suffix(3) == ["--", "--window", "1200"])
    #expect(own.command(adding: ["--bin", "x"]).suffix(2) == ["--bin", "x"])
  }
}
