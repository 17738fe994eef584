// A bad frame is either torn, and cut off, or damaged, and the journal is refused.
//
// A power cut leaves any mixture of the bytes that were not synced: each sector and the size may be old
// or new. So a whole frame after a bad one proves nothing by itself; neither may have been
// acknowledged. But each frame names the last frame that was durable when it was written. If frame n is
// bad:
//
// 1. In a file that is not the last it is damage. A file is made durable as a whole before the next
//    one gets its name.
// 2. A frame anywhere after it says that n was durable: damage. That frame was written after a sync
//    that covered n had succeeded, and no power cut undoes that.
// 3. No frame says so: torn. Either n was never durable, or nothing was written after its sync. No
//    journal can tell these apart. With a sync for each batch only the last batch is in doubt, and only
//    until the next write; `close` and `open` write a mark for that purpose.
//
// A frame's header has its own checksum, so it vouches even if its entries are torn. The marker keeps a
// payload from being taken for a header.

/// What was cut off the end of a journal.
public struct JournalCut: Equatable, Sendable {
  /// The file.
  public var file: String
  /// Where it ends from now on.
  public var position: Int
  /// The number of bytes that were cut off.
  public var byteCount: Int
  /// The whole frames among them, none of which was known to be durable.
  public var wholeFrameCount: Int
  /// What was wrong.
  public var reason: String
}

/// A report on one file of a journal.
public struct JournalFileReport: Equatable, Sendable {
  /// The file.
  public let path: String
  /// Its number, from 1.
  public let number: UInt64
  /// Its size in bytes.
  public internal(set) var byteCount = 0
  /// Number of whole frames in order from the beginning.
  public internal(set) var frameCount = 0
  /// The number that the next frame has, counted through all files.
  public internal(set) var nextFrameNumber: UInt64 = 0
  /// The entries of those frames.
  public internal(set) var counts = JournalCounts()
  /// Whether that is all there is.
  public internal(set) var state = State.whole

  /// Whether a file is as it was written.
  public enum State: Equatable, Sendable {
    /// There is nothing but whole frames.
    case whole
    /// The last frame was not written to its end: opening the journal would cut it off.
    case torn(JournalCut)
    /// Opening the journal would be refused.
    case refused(JournalError)
  }
}

/// The reading of one file, for recovery and for inspection.
struct JournalScan {
  var report: JournalFileReport
  /// What the file begins with, if it can be read.
  var header: JournalFileHeader?
  /// Where the last whole frame ends.
  var end = 0
  /// Whether the last whole frame is a mark, or there is none.
  var endsWithMark = true
  /// Before this position all is known to have been durable.
  var durableEnd = 0

  /// Reads the whole frames of a file, and hands their entries to `visitor`.
  ///
  /// The file is refused if its header has another `number`, `firstFrameNumber` or `owner`; nil accepts any.
  init<Visitor: JournalVisitor & ~Copyable>(
    _ file: OpenFile, number: UInt64, firstFrameNumber: UInt64?, owner: [UInt8]?, isLast: Bool,
    by files: any FileLayer, into visitor: inout Visitor
  ) {
    report = JournalFileReport(path: file.path, number: number)
    do throws(JournalError) {
      var reader = try FrameReader(files, file)
      try check(reader.header, firstFrameNumber: firstFrameNumber, owner: owner)
      header = reader.header
      report.byteCount = reader.byteCount
      try readFrames(&reader, isLast: isLast, into: &visitor)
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
      throw damaged(at: 16, "it says that it is file \(header.fileNumber)")
    }
    let first = firstFrameNumber ?? header.firstFrameNumber
    guard header.firstFrameNumber == first else {
      throw damaged(
        at: 24,
        "it begins with frame \(header.firstFrameNumber) in the place of frame \(first)")
    }
  }

  private mutating func readFrames<Visitor: JournalVisitor & ~Copyable>(
    _ reader: inout FrameReader, isLast: Bool, into visitor: inout Visitor
  ) throws(JournalError) {
    end = reader.position
    durableEnd = end
    report.nextFrameNumber = reader.nextNumber
    // The frame whose end becomes `durableEnd` as soon as another says that it was durable.
    var candidate = (number: reader.nextNumber - 1, end: end)
    var entries = EntryReader()
    while true {
      switch try reader.next() {
      case .frame(let frame):
        do throws(EntryReader.Failure) {
          try entries.read(reader.entries, into: &visitor)
        } catch {
          // Its checksum is right, so it was written like this.
          throw damaged(at: reader.entriesPosition + error.position, error.reason)
        }
        if frame.durableNumber >= candidate.number {
          durableEnd = candidate.end
          candidate = (frame.number, reader.position)
        }
        end = reader.position
        endsWithMark = frame.isMark
        report.frameCount += 1
        report.nextFrameNumber = reader.nextNumber
        report.counts = entries.counts
      case .end:
        return
      case .bad(let reason):
        guard isLast else { throw damaged(at: end, reason) }
        let rest = try reader.rest()
        guard !rest.isVouching else {
          throw damaged(at: end, "\(reason), and it was durable, as a frame behind it says")
        }
        report.state = .torn(
          JournalCut(
            file: report.path, position: end, byteCount: report.byteCount - end,
            wholeFrameCount: rest.wholeFrameCount, reason: reason))
        return
      }
    }
  }

  private func damaged(at position: Int, _ reason: String) -> JournalError {
    .damaged(file: report.path, position: position, reason: reason)
  }
}
