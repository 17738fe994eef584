import Checking
import CommandOptions
import Driving
import Explaining
import Libc

extension GossipChallenge {
  /// The options of the load and the cluster that do not change what a run demands of the node.
  private static let neutralOptions: Set<String> = [
    "--seed", "--log-net-send", "--log-net-recv", "--keep-going",
  ]

  /// Runs the challenge, prints whether it is passed, and returns the exit status.
  ///
  /// - Parameter added: the user's options, which override the challenge's.
  func run(adding added: [String]) throws -> Int32 {
    guard let test: MaelstromTest = try MaelstromTest.parse(command(adding: added), by: table)
    else { return StressCommand.Status.valid }
    var judgements: [RunJudgement] = try StressCommand.run(test)
    if judgements.allSatisfy(\.isSuccess), Interrupt.count == 0,
      let second: MaelstromTest = partitionRun(after: test)
    {
      if !test.options.isQuiet {
        print("\nchallenge \(name) also requires correctness under partitions; second run:\n")
      }
      // The files of the first run have the figures that the challenge limits.
      judgements += try StressCommand.run(second, writesFilesOnSuccess: false)
    }
    let changed: [String] = try changedOptions(in: test.options)
    var lines: [String] = []
    if let result: RunResult = judgements.last?.result, result.isStoppedEarly {
      let seconds: String = Quantity.fixed(result.figures.seconds, digits: 1)
      lines = ["stopped after \(seconds) s: a violation is certain; --no-fail-fast runs to the end"]
    }
    if !test.options.isQuiet {
      if changed.isEmpty, Interrupt.count == 0, judgements.allSatisfy(\.isSuccess) {
        lines = ["to search for bugs that one run can miss: \(huntCommand(test.options))"]
      }
      lines.append(conclusion(judgements, changed: changed, isInterrupted: Interrupt.count > 0))
    }
    if !lines.isEmpty { print("\n" + lines.joined(separator: "\n")) }
    return judgements.last?.exitStatus ?? StressCommand.Status.unknown
  }

  /// The options of the challenge, which are those of `stress test` and `--no-fail-fast`.
  var table: OptionTable<MaelstromTest> {
    let definition: String = words + conditions.map { " --assert '\($0)'" }.joined()
    return MaelstromTest.makeTable(
      failsFast: true,
      introduction: """
        stress \(name): checks whether a node passes challenge \(name)

        Examples:
          # Test your node
          stress \(name) --bin ./my-node
          # Test a node that needs an interpreter
          stress \(name) --bin /usr/bin/python3 -- node.py
          # Reduce a failure to the smallest run that shows it
          stress \(name) --bin ./my-node --shrink

        usage: stress \(name) [options] [-- arguments for the node]

        The run stops as soon as a violation is certain. These settings replace the
        defaults shown below; a run that changes them does not count as a pass:
        \(TerminalColumns.wrapped(definition, head: "", indent: 4))
        """)
  }

  /// The `stress hunt` command for the node of a run.
  func huntCommand(_ options: Options) -> String {
    var words: [String] = ["stress", "hunt", name]
    if let program: String = options.program {
      words += ["--bin", program] + (options.programArguments.isEmpty ? [] : ["--"])
      words += options.programArguments
    }
    return words.map(ShellWord.quoted).joined(separator: " ")
  }

  /// The second run of a challenge that has one, unless the first run had partitions already.
  func partitionRun(after test: MaelstromTest) -> MaelstromTest? {
    guard hasPartitionRun, !test.options.faults.kinds.contains(.partition),
      test.options.replayPath == nil
    else { return nil }
    var second: MaelstromTest = MaelstromTest(
      options: test.options, runCount: test.runCount, runsToEnd: test.runsToEnd)
    second.options.faults.kinds.insert(.partition)
    second.options.assertions = []
    second.options.pacing = .bursts
    return second
  }

  /// The names of the options that make a run differ from the challenge.
  func changedOptions(in options: Options) throws(UsageError) -> [String] {
    guard let specified: Options = try MaelstromTest.parse(command(adding: []))?.options else {
      return []
    }
    let sections: Set<OptionSection> = options.workload.sections.union([.load, .cluster])
    return Options.rows.filter { option in
      let isRelevant: Bool =
        sections.contains(option.section) && !Self.neutralOptions.contains(option.name)
        || option.name == "--replay"
        || option.name == "--availability" && specified.availability != nil
      return isRelevant && option.setting(options) != option.setting(specified)
    }.map(\.name)
  }

  /// The last line of the output.
  ///
  /// It says "is passed" only if the whole challenge ran as specified.
  func conclusion(_ judgements: [RunJudgement], changed: [String], isInterrupted: Bool) -> String {
    if !changed.isEmpty {
      return
        "challenge \(name) was not run as specified: \(changed.joined(separator: ", ")) changed"
    }
    if judgements.contains(where: { $0.exitStatus == StressCommand.Status.invalid }) {
      return "challenge \(name) is not passed"
    }
    if isInterrupted { return "challenge \(name) was not completed: the run was interrupted" }
    guard judgements.allSatisfy(\.isSuccess) else { return "challenge \(name) is not passed" }
    let hasRemark: Bool = judgements.contains { $0.remark != nil }
    return "challenge \(name) is passed" + (hasRemark ? ", but see the remark above" : "")
  }
}
