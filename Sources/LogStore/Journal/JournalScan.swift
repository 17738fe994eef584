// A bad frame is either torn or damaged. A torn tail is truncated; a damaged journal is refused.
//
// A power failure leaves an arbitrary mixture of the unsynced bytes: each sector, and the file
// size, may be old or new. An intact frame after a bad one therefore proves nothing by itself,
// since neither may have been acknowledged. However, each frame records the last frame that was
// durable when it was written. Suppose that frame n is bad:
//
// 1. If n is not in the last file, it is damaged: a file is synced completely before the next one
//    gets its name.
// 2. If any later frame records that n was durable, n is damaged: that frame was written after a
//    sync that covered n had succeeded, and a power failure cannot undo a sync.
// 3. If n begins before the recorded `DurableEnd`, it is damaged. So is a file that ends before it.
// 4. Otherwise n is treated as torn. Either it was never durable, or nothing was written after its
//    sync; no journal can distinguish these cases. With one sync per batch only the last batch is
//    in doubt, and only until the next write. `close` and `open` record the end for that reason.
//
// A frame header has its own checksum, so it counts as evidence even if its entries are torn. The
// random marker prevents a payload from being mistaken for a header.

/// The torn tail of a journal, which recovery truncates.
public struct TornTail: Equatable, Sendable {
  /// The path of the file.
  public var file: String
  /// The size of the file after truncation.
  public var position: Int
  /// The number of bytes that are truncated.
  public var byteCount: Int
  /// The number of intact frames in the truncated bytes; none of them was known to be durable.
  public var intactFrameCount: Int
  /// A description of what was wrong with the first bad frame.
  public var reason: String
}

/// A report on one file of a journal.
public struct JournalFileReport: Equatable, Sendable {
  /// The path of the file.
  public let path: String
  /// The number of the file, starting at 1.
  public let number: UInt64
  /// The size of the file in bytes.
  public internal(set) var byteCount = 0
  /// The number of intact frames before the first bad one.
  public internal(set) var frameCount = 0
  /// The number of the next frame; frames are numbered consecutively across all files.
  public internal(set) var nextFrameNumber: UInt64 = 0
  /// The number of entries in the intact frames.
  public internal(set) var counts = JournalCounts()
  /// Whether the file is intact, torn or damaged.
  public internal(set) var state = State.whole

  /// The condition of a journal file.
  public enum State: Equatable, Sendable {
    /// The file is intact: it contains only valid frames.
    case whole
    /// The last write was incomplete; opening the journal would truncate it.
    case torn(TornTail)
    /// The file is damaged or unreadable; opening the journal would throw this error.
    case refused(JournalError)
  }
}

/// The result of scanning one file, for recovery or inspection.
struct JournalScan {
  var report: JournalFileReport
  /// The file's header, if it is valid.
  var header: JournalFileHeader?
  /// The end of the last intact frame.
  var end = 0
  /// Whether the last intact frame is a checkpoint, or the file has no frames.
  var endsWithCheckpoint = true
  /// All bytes before this position are known to have been durable.
  var durableEnd = 0

  /// Reads the intact frames of a file, and passes their entries to `visitor`.
  ///
  /// The file is refused if its header has another `number`, `firstFrameNumber` or `owner`; nil accepts any.
  ///
  /// - Parameter isTableReused: the value of `isTableWithRecords` before the first file was read.
  init<Visitor: JournalVisitor & ~Copyable>(
    _ file: OpenFile, number: UInt64, firstFrameNumber: UInt64?, owner: [UInt8]?,
    among names: JournalNames, by files: any FileLayer, into visitor: inout Visitor,
    isTableReused: Bool
  ) {
    report = JournalFileReport(path: file.path, number: number)
    do throws(JournalError) {
      var reader = try FrameReader(files, file)
      try check(reader.header, firstFrameNumber: firstFrameNumber, owner: owner)
      header = reader.header
      report.byteCount = reader.byteCount
      var entries: EntryReader = EntryReader()
      entries.isTableReused = isTableReused
      try readFrames(&reader, &entries, isLast: number == names.numbers.last, into: &visitor)
      if let recorded: DurableEnd = names.recordedEnds.last { try check(reaches: recorded) }
    } catch {
      report.state = .refused(error)
    }
  }

  private func check(
    _ header: JournalFileHeader, firstFrameNumber: UInt64?, owner: [UInt8]?
  ) throws(JournalError) {
    guard header.owner == owner ?? header.owner else {
      throw damaged(
        at: JournalFileHeader.leadingByteCount,
        "it belongs to \"\(String(decoding: header.owner, as: UTF8.self))\"")
    }
    guard header.fileNumber == report.number else {
      throw damaged(at: 16, "its header has the file number \(header.fileNumber)")
    }
    let first = firstFrameNumber ?? header.firstFrameNumber
    guard header.firstFrameNumber == first else {
      throw damaged(
        at: 24,
        "it begins with frame \(header.firstFrameNumber) instead of frame \(first)")
    }
  }

  /// Throws if the intact frames end before a recorded end.
  private func check(reaches recorded: DurableEnd) throws(JournalError) {
    guard recorded.fileNumber == report.number, end < recorded.byteCount else { return }
    let reason: String =
      if case .torn(let tail) = report.state { tail.reason } else { "the file ends there" }
    throw damaged(
      at: end,
      "\(reason), although \(recorded.name) shows that \(recorded.byteCount) bytes were durable")
  }

  private mutating func readFrames<Visitor: JournalVisitor & ~Copyable>(
    _ reader: inout FrameReader, _ entries: inout EntryReader, isLast: Bool,
    into visitor: inout Visitor
  ) throws(JournalError) {
    end = reader.position
    durableEnd = end
    report.nextFrameNumber = reader.nextNumber
    // The frame whose end becomes `durableEnd` once a later frame records that it was durable.
    var candidate = (number: reader.nextNumber - 1, end: end)
    while true {
      switch try reader.next() {
      case .frame(let frame):
        do throws(EntryReader.Failure) {
          try entries.read(reader.entries, into: &visitor)
        } catch {
          // The checksum matches, so this is not a torn write.
          throw damaged(at: reader.entriesPosition + error.position, error.reason)
        }
        if frame.durableNumber >= candidate.number {
          durableEnd = candidate.end
          candidate = (frame.number, reader.position)
        }
        end = reader.position
        endsWithCheckpoint = frame.isCheckpoint
        report.frameCount += 1
        report.nextFrameNumber = reader.nextNumber
        report.counts = entries.counts
      case .end:
        return
      case .bad(let reason):
        guard isLast else { throw damaged(at: end, reason) }
        let rest = try reader.scanRemainder()
        guard !rest.provesDurability else {
          throw damaged(at: end, "\(reason), although a later frame shows that it was durable")
        }
        report.state = .torn(
          TornTail(
            file: report.path, position: end, byteCount: report.byteCount - end,
            intactFrameCount: rest.intactFrameCount, reason: reason))
        return
      }
    }
  }

  private func damaged(at position: Int, _ reason: String) -> JournalError {
    .damaged(file: report.path, position: position, reason: reason)
  }
}
