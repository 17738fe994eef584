import TestSupport

@testable import LogStore

/// Runs a journal on a simulated disk, stops it after each call, and looks at what is left.
///
/// At each moment the process may be killed, which loses nothing, or the power may be cut, which leaves
/// any mixture of old and new sectors. Then a second process opens the journal, goes on, and suffers the
/// same. Recovery must always find a prefix of the batches that were sent, with all that were promised.
struct CrashProof {
  struct Scenario {
    var name: String
    var policy = Journal.SyncPolicy.always
    /// How many syncs succeed before one fails; nil: all.
    var failingSync: Int?
    var capacity = Int.max
    var pieceByteCount = Int.max
  }

  /// The first thing that was found wrong; the proof stops there.
  private(set) var complaint: String?
  /// How many states were recovered from.
  private(set) var stateCount = 0

  private let scenario: Scenario
  private let mutation: SimulatedFiles.Mutation?
  private var random: SeededGenerator
  private var batches = RandomBatches()
  private let batchCount = 10

  /// Runs the proof.
  init(_ scenario: Scenario, mutation: SimulatedFiles.Mutation? = nil, _ random: SeededGenerator) {
    self.scenario = scenario
    self.mutation = mutation
    self.random = random
    var sent: [[JournalEntry]] = []
    let first = live(on: SimulatedDisk(), sent: &sent, .init(), promised: 0, isFirst: true)
    for moment in first.moments where complaint == nil {
      check(moment.disk, sent, moment.progress, isKilled: true)
      let cuts = moment.disk.powerCuts(limit: Effort.rounds(16), &self.random)
      for cut in cuts { check(cut, sent, moment.progress, isKilled: false) }
      // Second processes take most of the time.
      guard Effort.isExhaustive || mutation != nil || self.random.oneIn(3) else { continue }
      liveAgain(on: moment.disk, after: sent, moment.progress, isKilled: true)
      liveAgain(on: self.random.pick(cuts), after: sent, moment.progress, isKilled: false)
    }
  }

  private mutating func complain(_ text: String) { complaint = complaint ?? text }

  /// Opens the journal on a disk, where it has to find `promised` batches at least, and appends more,
  /// recording every moment.
  private mutating func live(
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
      complain("the journal cannot be opened")
      return files
    }
    guard let count = Self.count(of: found.entries, in: sent), count >= promised else {
      complain("a second process finds other entries than were sent")
      return files
    }
    // What was handed over when the journal was opened may be polled from now on.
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
      // Somebody has made room.
      if index == batchCount / 2 { files.capacity = .max }
    }
    if isFirst, (try? journal.close()) != nil {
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
      // Of what is certainly not there nothing may be found from now on. If nobody knows, either may be
      // true, and nothing more is written.
      if error.isDefinite {
        sent.removeLast()
        files.progress.sentCount = sent.count
      }
    }
  }

  /// A second process on what the first one has left, which is looked at like the first.
  private mutating func liveAgain(
    on disk: SimulatedDisk, after sent: [[JournalEntry]],
    _ progress: SimulatedFiles.Progress, isKilled: Bool
  ) {
    var sent = Array(sent.prefix(progress.sentCount))
    let promised = isKilled ? progress.acknowledgedCount : progress.durableCount
    let second = live(on: disk, sent: &sent, progress, promised: promised, isFirst: false)
    for moment in second.moments where complaint == nil {
      // Recovery is new in this process, so it gets more power cuts than appending.
      let cuts = moment.disk.powerCuts(limit: moment.progress == progress ? 48 : 4, &random)
      for cut in cuts { check(cut, sent, moment.progress, isKilled: false) }
    }
  }

  /// Recovers from what is left, and compares.
  private mutating func check(
    _ disk: SimulatedDisk, _ sent: [[JournalEntry]], _ progress: SimulatedFiles.Progress,
    isKilled: Bool
  ) {
    stateCount += 1
    let event = isKilled ? "a kill" : "a power cut"
    let found = disk.recover()
    if let error = found.error {
      complain("after \(event) the journal is refused: \(error)")
      return
    }
    guard let count = Self.count(of: found.entries, in: sent) else {
      complain("after \(event) something was found that was not sent in this order")
      return
    }
    let promised = isKilled ? progress.acknowledgedCount : progress.durableCount
    if count < promised {
      complain("after \(event) \(count) of \(promised) batches were found")
    }
    if count > progress.sentCount {
      complain("after \(event) a batch was found that had not been sent, or was refused")
    }
  }

  /// How many of the batches these entries are, if they are the first so many.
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
