import TestSupport
import Testing

@testable import LogStore

/// Corruption is reported, and corrupt data is never replayed.
///
/// Method: a small journal of several files on a simulated disk is corrupted in various ways at
/// every byte.
@Suite struct JournalDamageTests {
  /// A closed journal of three files.
  private let disk: SimulatedDisk
  private let diskBeforeClosing: SimulatedDisk
  private var entries: [JournalEntry] = []
  private var files: [(path: String, index: Int)] { disk.journalFiles }

  init() throws {
    let files = SimulatedFiles()
    let journal = try Journal.open(files, Journal.Options(fileByteCountMax: 300))
    for number in 0..<7 {
      let payload = [UInt8](repeating: UInt8(number), count: 20)
      entries.append(.record(key: [0x6B], payload: payload, offset: Int64(number)))
      entries.append(.commit(key: [0x6B], offset: Int64(number)))
      try journal.append(entries.suffix(2))
    }
    diskBeforeClosing = files.disk
    try journal.close()
    disk = files.disk
  }

  /// Inspects the journal, which must change nothing and leave nothing open.
  private func inspect(_ disk: SimulatedDisk) throws -> (JournalInspection, [JournalEntry]) {
    let files = SimulatedFiles(disk)
    files.isRecording = true
    var found = JournalCollector()
    let inspection = try Journal.inspect(
      JournalDirectory(in: "data", named: "n"), owner: [0x6E], by: files, handingTo: &found)
    #expect(files.moments.isEmpty && files.openFileCount == 0)
    return (inspection, found.entries)
  }

  @Test(arguments: [false, true])
  func aBitFlippedAtAnyByteIsDetected(isClosed: Bool) throws {
    let disk = isClosed ? disk : diskBeforeClosing
    #expect(files.count == 3)
    var tornTailCount = 0
    for (path, index) in files {
      for position in disk.files[index].cached.indices {
        for bit in Effort.isExhaustive ? Array(0..<8) : [position % 8] {
          var damaged = disk
          damaged.files[index].cached[position] ^= 1 << UInt8(bit)
          let outcome = damaged.recover()
          // Every replayed entry precedes the damage and is unchanged.
          #expect(entries.starts(with: outcome.entries))
          switch outcome.error {
          case .damaged(let file, _, _), .unknownVersion(let file, _): #expect(file == path)
          case nil:
            // No later frame proves that the last one was durable, so it is treated as torn.
            tornTailCount += 1
            #expect(outcome.tornTail?.file == path)
            #expect(outcome.tornTail?.intactFrameCount == 0)
            #expect(outcome.entries.count == entries.count - 2)
          default: Issue.record("\(String(describing: outcome.error))")
          }
        }
      }
    }
    // Only the last batch of a journal that was not closed can be mistaken for a torn tail.
    let last = isClosed ? 0 : FrameHeader.byteCount + 5 + 12 + 1 + 20 + 5 + 8 + 1
    #expect(tornTailCount == (Effort.isExhaustive ? 8 : 1) * last)
  }

  @Test func aFileTruncatedAtAnyByteIsDetected() throws {
    for file in files {
      for byteCount in 0..<disk.files[file.index].cached.count {
        var damaged = disk
        damaged.files[file.index].cached.removeLast(
          damaged.files[file.index].cached.count - byteCount)
        let outcome = damaged.recover()
        #expect(entries.starts(with: outcome.entries))
        #expect(outcome.error != nil)
        #expect(try inspect(damaged).0.refusal == outcome.error)
      }
    }
  }

  /// What was durable at a `close` or an `open` stays protected through a power failure and later
  /// appends.
  @Test(arguments: [false, true], [false, true])
  func zeroingAnySuffixOfTheDurablePartIsDetected(isClosed: Bool, isContinued: Bool) throws {
    var disk = isClosed ? disk : diskBeforeClosing.recover().disk
    let file = try #require(files.last)
    let recorded = disk.files[file.index].cached
    if isContinued {
      let files = SimulatedFiles(disk)
      try Journal.open(files, .init(syncPolicy: .never)).append(entries)
      disk = files.disk
    }
    var random = SeededGenerator()
    for disk in disk.powerCuts(limit: 4, &random) {
      #expect(disk.recover().error == nil)
      for start in 0...(try #require(recorded.lastIndex { $0 != 0 })) {
        var damaged = disk
        for position in damaged.files[file.index].cached.indices.dropFirst(start) {
          damaged.files[file.index].cached[position] = 0
        }
        let outcome = damaged.recover()
        #expect(outcome.error != nil)
        #expect(outcome.disk.files.map(\.cached) == damaged.files.map(\.cached))
        #expect(outcome.disk.cachedNames == damaged.cachedNames)
      }
    }
  }

  @Test func bytesAppendedToAFileAreDetectedOrTruncated() throws {
    for (number, file) in files.enumerated() {
      for count in [1, 39, 40, 41, 5_000] {
        var damaged = disk
        damaged.files[file.index].cached += [UInt8](repeating: 0, count: count)
        let outcome = damaged.recover()
        if number == files.count - 1 {
          #expect(outcome.tornTail?.byteCount == count)
          #expect(outcome.entries == entries)
        } else {
          #expect(outcome.error != nil)
        }
      }
    }
  }

  @Test func aMissingFileIsReported() throws {
    for (path, _) in files.dropLast() {
      var damaged = disk
      damaged.cachedNames[path] = nil
      #expect(
        damaged.recover().error
          == .damaged(file: path, position: 0, reason: "the file is missing"))
    }
  }

  @Test func swappedFilesAreDetected() throws {
    var damaged = disk
    damaged.cachedNames[files[0].path] = .file(files[1].index)
    damaged.cachedNames[files[1].path] = .file(files[0].index)
    let error = damaged.recover().error
    #expect("\(try #require(error))".contains("its header has the file number 2"))
  }

  @Test func aJournalOfAnotherOwnerIsRefused() throws {
    var moved = disk
    moved.cachedNames = [:]
    for (path, entry) in disk.cachedNames {
      moved.cachedNames[path.replacing("data/n", with: "data/m")] = entry
    }
    let error = moved.recover(owner: [0x6D]).error
    #expect("\(try #require(error))".hasSuffix("it belongs to \"n\""))
  }

  @Test func anUnknownVersionIsRefused() throws {
    let file = files[0]
    var newer = disk
    newer.files[file.index].cached[8] = 2
    #expect(newer.recover().error == .unknownVersion(file: file.path, version: 2))
    #expect(
      newer.recover().error?.description
        == "data/n/0000000001.journal has format version 2; this program supports version 1")
  }

  @Test func anEntryThatTheVisitorRejectsEndsRecovery() throws {
    for refused in entries.indices {
      let found = disk.recover(refusedIndex: refused)
      #expect(found.entries == Array(entries[..<refused]))
      let text = "\(try #require(found.error))"
      if case .other = entries[refused] {
        #expect(
          text.contains("does not accept an application's entry") && !text.contains("damaged"))
      } else {
        #expect(text.contains("is damaged") && text.contains("contradicts earlier entries"))
      }
    }
  }

  @Test func aBadFrameNotKnownToBeDurableIsTruncatedWithAllLaterFrames() throws {
    let files = SimulatedFiles()
    let journal = try Journal.open(files, Journal.Options(syncPolicy: .never))
    for number in 0..<6 {
      try journal.append([.commit(key: [], offset: Int64(number))])
      // Frames 1 and 2 are durable, and frame 3 records that.
      if number == 1 { try journal.makeDurable() }
    }
    let file = try #require(files.disk.journalFiles.first)
    let frame = FrameHeader.byteCount + 5 + 8
    for number in 0..<6 {
      var damaged = files.disk
      damaged.files[file.index].cached[45 + number * frame + 50] ^= 1
      let outcome = damaged.recover()
      if number < 2 {
        let error = "\(try #require(outcome.error))"
        #expect(error.hasSuffix("although a later frame shows that it was durable"))
      } else {
        #expect(outcome.entries.count == number)
        #expect(outcome.tornTail?.intactFrameCount == 5 - number)
        #expect(outcome.tornTail?.byteCount == (6 - number) * frame)
      }
    }
  }

  // MARK: Inspection

  @Test func anInspectionPredictsRecoveryAndChangesNothing() throws {
    for (_, index) in files {
      for position in disk.files[index].cached.indices {
        var damaged = disk
        damaged.files[index].cached[position] ^= 4
        let (inspection, _) = try inspect(damaged)
        let outcome = damaged.recover()
        #expect(inspection.refusal == outcome.error)
        #expect(inspection.tornTail == outcome.tornTail)
        #expect(inspection.files.count == 3)
      }
    }
  }

  @Test(arguments: [[1], [2], [3], [1, 2], [1, 3], [2, 3]] as [[UInt64]])
  func missingFilesDoNotChangeTheReportsOnTheOthers(missing: [UInt64]) throws {
    var damaged = disk
    for number in missing { damaged.cachedNames[files[Int(number) - 1].path] = nil }
    let (inspection, _) = try inspect(damaged)
    #expect(try inspection.files == inspect(disk).0.files.filter { !missing.contains($0.number) })
    #expect(inspection.missingFileNumber == missing.first)
    let refusal = try #require(inspection.refusal)
    #expect(refusal == damaged.recover().error)
  }

  @Test func anInspectionFindsDamageAfterAMissingFirstFile() throws {
    for position in disk.files[files[1].index].cached.indices {
      var damaged = disk
      damaged.cachedNames[files[0].path] = nil
      damaged.files[files[1].index].cached[position] ^= 4
      #expect(try inspect(damaged).0.files.map { $0.state == .whole } == [false, true])
    }
  }

  /// The header of the lowest file is valid, but has another owner, file number or first frame at `position`.
  @Test(arguments: [(2, 40), (2, 16), (1, 24)])
  func anInspectionFindsThatTheLowestFileIsMisplaced(number: Int, position: Int) throws {
    let (path, index) = files[number - 1]
    var damaged = disk
    for file in files[..<(number - 1)] { damaged.cachedNames[file.path] = nil }
    let content = disk.files[index].cached
    var header = try JournalFileHeader(content.span.bytes, of: path)
    switch position {
    case 16: header.fileNumber += 1
    case 24: header.firstFrameNumber += 1
    default: header.owner = [0x6D]
    }
    damaged.files[index].cached = header.bytes + content.dropFirst(header.byteCount)
    let state = try #require(try inspect(damaged).0.files.first).state
    guard case .refused(.damaged(path, position, _)) = state else {
      Issue.record("\(state)")
      return
    }
  }

  @Test func anInspectionRefusesAFileWithTheHighestNumber() throws {
    var damaged = disk
    damaged.cachedNames["data/n/" + JournalDirectory.fileName(.max)] = .file(files[0].index)
    let (inspection, _) = try inspect(damaged)
    #expect(inspection.missingFileNumber == 4)
  }

  @Test func anInspectionCountsFilesFramesAndRecords() throws {
    let (inspection, found) = try inspect(disk)
    #expect(found == entries)
    #expect(inspection.refusal == nil)
    #expect(inspection.tornTail == nil)
    #expect(inspection.files.map(\.number) == [1, 2, 3])
    #expect(inspection.counts.recordCount == 7)
    // Seven batches and the checkpoint of `close`.
    #expect(inspection.frameCount == 8)
    #expect(inspection.files.last?.nextFrameNumber == 9)
  }
}
