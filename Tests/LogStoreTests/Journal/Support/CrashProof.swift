import TestSupport

@testable import LogStore

/// Runs a journal on a simulated disk, crashes it after each call, and checks what recovery finds.
///
/// At each moment the process may be killed, which loses nothing, or the power may fail, which
/// leaves any mixture of old and new sectors. A second process then opens the journal, appends to
/// it, and suffers power failures too. Recovery must always find a prefix of the sent batches that
/// includes all acknowledged ones.
struct CrashProof {
  struct Scenario {
    var name: String
    var policy = Journal.SyncPolicy.always
    /// The number of syncs that succeed before one fails, or nil if none fails.
    var failingSync: Int?
    var capacity = Int.max
    var pieceByteCount = Int.max
  }

  /// The first violation; the check stops there.
  private(set) var violation: String?
  /// The number of crash states that were checked.
  private(set) var stateCount = 0

  private let scenario: Scenario
  private let mutation: SimulatedFiles.Mutation?
  private var random: SeededGenerator
  private var batches = RandomBatches()
  private let batchCount = 10
  /// The number of moments of the latest process that precede the end of its recovery.
  private var recoveryMomentCount = 0

  /// Runs the proof.
  init(_ scenario: Scenario, mutation: SimulatedFiles.Mutation? = nil, _ random: SeededGenerator) {
    self.scenario = scenario
    self.mutation = mutation
    self.random = random
    var sent: [[JournalEntry]] = []
    let first = run(on: SimulatedDisk(), sent: &sent, .init(), promised: 0, isFirst: true)
    for moment in first.moments where violation == nil {
      check(moment.disk, sent, moment.progress, isKilled: true)
      let disks = moment.disk.powerCuts(limit: Effort.fullRounds(16), &self.random)
      for disk in disks { check(disk, sent, moment.progress, isKilled: false) }
      // Running a second process takes most of the time, so only a sample of moments gets one.
      guard Effort.isExhaustive || mutation != nil || self.random.oneIn(3) else { continue }
      runAgain(on: moment.disk, after: sent, moment.progress, isKilled: true)
      runAgain(on: self.random.pick(disks), after: sent, moment.progress, isKilled: false)
    }
  }

  private mutating func report(_ text: String) { violation = violation ?? text }

  /// Opens the journal, which must contain at least `promised` batches, and appends more while
  /// recording every moment.
  private mutating func run(
    on disk: SimulatedDisk, sent: inout [[JournalEntry]], _ before: SimulatedFiles.Progress,
    promised: Int, isFirst: Bool
  ) -> SimulatedFiles {
    let files = SimulatedFiles(disk, mutation: mutation)
    files.isRecording = true
    files.progress = before
    files.pieceByteCount = scenario.pieceByteCount
    var found = JournalCollector()
    let options = Journal.Options(syncPolicy: scenario.policy, fileByteCountMax: 1_500)
    guard let journal = try? found.open(files, options) else {
      report("the journal cannot be opened")
      return files
    }
    guard let count = Self.count(of: found.entries, in: sent), count >= promised else {
      report("a second process finds other entries than were sent")
      return files
    }
    recoveryMomentCount = files.moments.count
    // The replayed entries may be polled from now on, so they must never be lost.
    sent.removeLast(sent.count - count)
    files.progress = .init(sentCount: count, acknowledgedCount: count, durableCount: count)
    if isFirst {
      if let failingSync = scenario.failingSync { files.fault = (.sync, failingSync, 5) }
      files.capacity = scenario.capacity
    }
    for index in 0..<(isFirst ? batchCount : 2) {
      append(batches.next(&random), to: journal, files, &sent)
      if scenario.policy != .always, index % 3 == 2 {
        let written = files.progress.acknowledgedCount
        if (try? journal.makeDurable()) != nil { files.progress.durableCount = written }
      }
      // Disk space has been freed.
      if index == batchCount / 2 { files.capacity = .max }
    }
    if (try? journal.close()) != nil {
      files.progress.durableCount = files.progress.acknowledgedCount
    }
    return files
  }

  private mutating func append(
    _ entries: [JournalEntry], to journal: Journal, _ files: SimulatedFiles,
    _ sent: inout [[JournalEntry]]
  ) {
    sent.append(entries)
    files.progress.sentCount = sent.count
    do throws(JournalError) {
      try journal.append(entries)
      files.progress.acknowledgedCount = sent.count
      if scenario.policy == .always { files.progress.durableCount = sent.count }
    } catch {
      // After a definite failure the batch must never be recovered. After an indefinite one it may
      // or may not be, and nothing more is written.
      if error.isDefinite {
        sent.removeLast()
        files.progress.sentCount = sent.count
      }
    }
  }

  /// Runs a second process on the disk that the first one left, and checks its crash states too.
  private mutating func runAgain(
    on disk: SimulatedDisk, after sent: [[JournalEntry]],
    _ progress: SimulatedFiles.Progress, isKilled: Bool
  ) {
    let sentByFirst = Array(sent.prefix(progress.sentCount))
    var sent = sentByFirst
    let promised = isKilled ? progress.acknowledgedCount : progress.durableCount
    let second = run(on: disk, sent: &sent, progress, promised: promised, isFirst: false)
    for (index, moment) in second.moments.enumerated() where violation == nil {
      // Only this process exercises recovery, so that phase gets more power failures than
      // appending.
      let disks = moment.disk.powerCuts(limit: moment.progress == progress ? 48 : 4, &random)
      // A batch that recovery drops may reappear until the truncation is durable: a torn frame
      // becomes intact if the sectors that it lacked held only zeros.
      let possible = index < recoveryMomentCount ? sentByFirst : sent
      for disk in disks { check(disk, possible, moment.progress, isKilled: false) }
    }
  }

  /// Recovers from a crashed disk and checks the result.
  private mutating func check(
    _ disk: SimulatedDisk, _ sent: [[JournalEntry]], _ progress: SimulatedFiles.Progress,
    isKilled: Bool
  ) {
    stateCount += 1
    let event = isKilled ? "a kill" : "a power cut"
    let found = disk.recover()
    if let error = found.error {
      report("after \(event) the journal is refused: \(error)")
      return
    }
    guard let count = Self.count(of: found.entries, in: sent) else {
      report("after \(event) something was found that was not sent in this order")
      return
    }
    let promised = isKilled ? progress.acknowledgedCount : progress.durableCount
    if count < promised {
      report("after \(event) \(count) of \(promised) batches were found")
    }
    if count > progress.sentCount {
      report("after \(event) a batch was found that had not been sent, or was refused")
    }
  }

  /// Returns the number of batches that these entries make up, or nil if they are not a prefix of
  /// `sent`.
  private static func count(of entries: [JournalEntry], in sent: [[JournalEntry]]) -> Int? {
    var rest = entries[...]
    for (index, batch) in sent.enumerated() {
      if rest.isEmpty { return index }
      guard rest.starts(with: batch) else { return nil }
      rest.removeFirst(batch.count)
    }
    return rest.isEmpty ? sent.count : nil
  }
}
