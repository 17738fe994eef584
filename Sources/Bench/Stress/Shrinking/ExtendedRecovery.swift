import MKDriving

/// Decides when a trial that misses values reads its nodes again.
struct ExtendedRecovery {
  /// The recovery times at which it reads, in seconds.
  private static let recoveryTimes: [Double] = [1, 3, Options.fullRecoverySeconds]
  /// How often it reads again after the full recovery time.
  private static let rereadCountMax: Int = 2

  private(set) var hasReadAgain: Bool = false
  private var rereadCount: Int = 0
  /// The violations of the previous reading, with their counts.
  private var previous: [Ruling.Violation] = []

  /// Returns when to read again, from the end of the load; `nil` if the last reads decide the run.
  mutating func next(after result: RunResult, _ record: RunRecord)
    -> (seconds: Double, stage: TrialControl.Stage)?
  {
    guard result.workload.finalSubject != nil else { return nil }
    let ruling: Ruling = Ruling(RunJudgement(of: result, record).check, of: result, record)
    guard ruling.lacksOnlyValues else { return nil }
    defer { previous = ruling.violations }
    let elapsed: Double = result.final.recoverySeconds + result.final.seconds
    if result.final.recoverySeconds < Options.fullRecoverySeconds {
      hasReadAgain = true
      return (Self.recoveryTimes.first { $0 > elapsed } ?? elapsed, .extended)
    }
    // A trial that began with the full recovery time is read once, as in Maelstrom.
    guard hasReadAgain, rereadCount < Self.rereadCountMax else { return nil }
    defer { rereadCount += 1 }
    return pause(ruling, result).map { (elapsed + $0, .rereading) }
  }

  /// How long to wait for another reading after the full recovery time; `nil` if none is needed.
  private func pause(_ ruling: Ruling, _ result: RunResult) -> Double? {
    // A node that lets requests time out is unlikely to be prompt a second later.
    if ruling.doubt != nil { return result.figures.timeoutCount == 0 ? 1 : nil }
    guard result.workload.hasSingleFinalRead else { return nil }
    // Nodes that share the processors with other trials may not have had the use of that time.
    let isArriving: Bool = ruling.violations != previous
    let isBusy: Bool = result.final.runQueueSeconds > Ruling.runQueueSecondsMax
    return isArriving || isBusy && rereadCount == 0 ? Options.fullRecoverySeconds : nil
  }
}
