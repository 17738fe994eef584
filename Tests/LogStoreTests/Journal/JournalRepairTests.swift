import TestSupport
import Testing

@testable import LogStore

/// The facts on which "Repairing a damaged journal" in docs/formats.md relies.
///
/// Method: a small random journal on a simulated disk is damaged, and then changed as the manual's commands
/// would change it.
@Suite struct JournalRepairTests {
  /// The file sizes that give a journal of one file, and one of several.
  private static let fileByteCounts = [Int.max, 1_000]

  @Test(arguments: fileByteCounts, [false, true])
  func anEarlierCopyThatReachesBeyondTheDamageRestoresEveryFrame(
    fileByteCountMax: Int, isClosed: Bool
  ) throws {
    var random = SeededGenerator()
    for _ in 0..<Effort.rounds(12) {
      let journal = try WrittenJournal(fileByteCountMax, isClosed: isClosed, &random)
      for (path, copy) in journal.copies {
        let intact = try #require(journal.disk[path])
        let position = Int.random(in: copy.indices, using: &random)
        var flipped = intact
        flipped[position] ^= .random(in: 1...255, using: &random)
        var damagedFiles: [[UInt8]?] = [flipped]
        let sector = position / SimulatedDisk.sectorByteCount
        if intact.range(ofSector: sector).upperBound <= copy.count {
          damagedFiles.append(intact.zeroing(sector: sector))
        }
        // The damage of a short or missing file extends to the file's end.
        if copy.count == intact.count { damagedFiles += [Array(intact[..<position]), nil] }

        for damaged in damagedFiles {
          var disk = journal.disk
          disk[path] = copy + (damaged ?? []).dropFirst(copy.count)
          let outcome = disk.recover()
          try #require(outcome.error == nil && outcome.tornTail == nil)
          try #require(outcome.entries == journal.frames.flatMap(\.entries))
        }
      }
    }
  }

  @Test(arguments: fileByteCounts, [false, true])
  func afterASectorOfZerosTheStepsKeepExactlyTheFramesThatEndBeforeIt(
    fileByteCountMax: Int, isClosed: Bool
  ) throws {
    var random = SeededGenerator()
    for _ in 0..<Effort.rounds(12) {
      let journal = try WrittenJournal(fileByteCountMax, isClosed: isClosed, &random)
      for path in journal.disk.journalPaths {
        let intact = try #require(journal.disk[path])
        for sector in 0...(intact.count - 1) / SimulatedDisk.sectorByteCount {
          // Bytes that were zero before are not damaged.
          guard let start = intact[intact.range(ofSector: sector)].firstIndex(where: { $0 != 0 })
          else { continue }
          var disk = journal.disk
          disk[path] = intact.zeroing(sector: sector)
          try removeDamage(from: &disk)
          let outcome = disk.recover()
          let kept = journal.frames.filter { ($0.path, $0.end) <= (path, start) }
          try #require(outcome.error == nil)
          try #require(outcome.entries == kept.flatMap(\.entries))
        }
      }
    }
  }

  /// Truncates the file that an inspection reports, and removes the later files and the recorded ends.
  private func removeDamage(from disk: inout SimulatedDisk) throws {
    var found = JournalCollector()
    let inspection = try Journal.inspect(
      WrittenJournal.directory, owner: nil, by: SimulatedFiles(disk), handingTo: &found)
    guard case .damaged(let file, let position, _) = inspection.refusal else { return }
    let content = try #require(disk[file])
    disk[file] = position == 0 ? nil : Array(content[..<position])
    for path in disk.journalPaths where path > file { disk[path] = nil }
    for path in disk.cachedNames.keys where path.contains("/newest-") { disk[path] = nil }
  }
}

/// A journal of random batches, whose writer was restarted several times.
private struct WrittenJournal {
  static let directory = JournalDirectory(in: "data", named: "n")

  let disk: SimulatedDisk
  /// The frames with entries, each with its file and the position of its end.
  var frames: [(entries: [JournalEntry], path: String, end: Int)] = []
  /// Copies of the files, which were made after each batch and at the end.
  var copies: [(path: String, content: [UInt8])] = []

  /// - Parameter isClosed: whether each writer closes the journal; otherwise it is killed.
  init(_ fileByteCountMax: Int, isClosed: Bool, _ random: inout SeededGenerator) throws {
    var disk = SimulatedDisk()
    var batches = RandomBatches()
    for _ in 0..<3 {
      let files = SimulatedFiles(disk)
      let journal = try Journal.open(files, .init(fileByteCountMax: fileByteCountMax))
      for _ in 0..<8 {
        let entries = batches.next(&random)
        try journal.append(entries)
        let (path, end) = journal.writeState.withLock {
          (Self.directory.filePath($0.fileNumber), $0.position)
        }
        frames.append((entries, path, end))
        copies.append((path, try #require(files.disk[path])))
      }
      if isClosed { try journal.close() }
      disk = withExtendedLifetime(journal) { files.disk }
    }
    for path in disk.journalPaths { copies.append((path, try #require(disk[path]))) }
    try #require((disk.journalPaths.count == 1) == (fileByteCountMax == .max))
    self.disk = disk
  }
}

extension SimulatedDisk {
  fileprivate var journalPaths: [String] { journalFiles.map(\.path) }

  /// The content of the file at a path, or nil if there is none.
  fileprivate subscript(path: String) -> [UInt8]? {
    get {
      guard case .file(let index) = cachedNames[path] else { return nil }
      return files[index].cached
    }
    set {
      cachedNames[path] = nil
      guard let newValue else { return }
      cachedNames[path] = .file(files.count)
      files.append(File(durable: newValue, cached: newValue))
    }
  }
}

extension [UInt8] {
  fileprivate func range(ofSector sector: Int) -> Range<Int> {
    let start = sector * SimulatedDisk.sectorByteCount
    return (start..<start + SimulatedDisk.sectorByteCount).clamped(to: indices)
  }

  fileprivate func zeroing(sector: Int) -> [UInt8] {
    var content = self
    for position in range(ofSector: sector) { content[position] = 0 }
    return content
  }
}
