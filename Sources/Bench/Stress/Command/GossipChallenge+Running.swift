import CommandOptions
import Driving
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
    guard let test: MaelstromTest = try MaelstromTest.parse(command(adding: added)) else {
      return StressCommand.Status.valid
    }
    var judgements: [RunJudgement] = try StressCommand.run(test)
    if judgements.allSatisfy(\.isSuccess), Interrupt.count == 0,
      let second: MaelstromTest = partitionRun(after: test)
    {
      if !test.options.isQuiet {
        print("\nchallenge \(name) also requires correctness under partitions; second run:\n")
        fflush(nil)
      }
      // The files of the first run have the figures that the challenge limits.
      judgements += try StressCommand.run(second, writesFilesOnSuccess: false)
    }
    if !test.options.isQuiet {
      let changed: [String] = try changedOptions(in: test.options)
      print("\n" + conclusion(judgements, changed: changed, isInterrupted: Interrupt.count > 0))
    }
    return judgements.last?.exitStatus ?? StressCommand.Status.unknown
  }

  /// The second run of a challenge that has one, unless the first run had partitions already.
  func partitionRun(after test: MaelstromTest) -> MaelstromTest? {
    guard hasPartitionRun, !test.options.faults.kinds.contains(.partition),
      test.options.replayPath == nil
    else { return nil }
    var second: MaelstromTest = MaelstromTest(options: test.options, runCount: test.runCount)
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
