import MKPlatform

/// Reads the entries of a frame.
struct EntryReader {
  /// The number of entries read so far.
  private(set) var counts = JournalCounts()
  /// Whether the visitor had records before the replay, so that a rejected record may be no fault of the journal.
  var isTableReused: Bool = false

  /// What is wrong with an entry, and its position in the frame's entries.
  struct Failure: Error, Equatable {
    let position: Int
    let reason: String
  }

  /// Passes each entry to `visitor`, in order, and counts it.
  ///
  /// - Throws: at the first entry that is truncated, has an unknown kind, or is rejected by the
  ///   visitor.
  mutating func read<Visitor: JournalVisitor & ~Copyable>(
    _ entries: RawSpan, into visitor: inout Visitor
  ) throws(Failure) {
    var position = 0
    while position < entries.byteCount {
      let room = entries.byteCount - position - JournalEntryKind.headerByteCount
      guard room >= 0, Int(entries.load32(at: position)) <= room else {
        throw Failure(position: position, reason: "an entry is longer than its frame")
      }
      let start = position + JournalEntryKind.headerByteCount
      let end = start + Int(entries.load32(at: position))
      let kind = JournalEntryKind(unchecked: entries.byte(at: position + 4))
      let body = entries.extracting(start..<end)
      guard let isAccepted = readEntry(kind, body, into: &visitor) else {
        throw Failure(
          position: position,
          reason: "malformed entry of kind \(kind.rawValue)")
      }
      guard isAccepted else {
        throw Failure(position: position, reason: reason(forRejecting: kind))
      }
      position = end
    }
  }

  /// Explains a visitor's rejection; that of an application-defined entry may only mean an unknown kind.
  private func reason(forRejecting kind: JournalEntryKind) -> String {
    guard kind.rawValue < JournalEntryKind.firstOwn else {
      return "\(JournalError.unacceptedEntryReason) of kind \(kind.rawValue)"
    }
    return isTableReused
      ? JournalError.nonEmptyTableReason
      : "an entry of kind \(kind.rawValue) contradicts earlier entries"
  }

  /// Returns whether the visitor accepted the entry, or nil if the entry is malformed.
  @inline(__always)
  private mutating func readEntry<Visitor: JournalVisitor & ~Copyable>(
    _ kind: JournalEntryKind, _ body: RawSpan, into visitor: inout Visitor
  ) -> Bool? {
    switch kind {
    case .record:
      let prefix = JournalEntryKind.recordPrefixByteCount
      guard body.byteCount >= prefix else { return nil }
      let keyByteCount = Int(body.load32(at: 8))
      guard keyByteCount <= body.byteCount - prefix else { return nil }
      counts.recordCount += 1
      return visitor.takeRecord(
        body.extracting(prefix + keyByteCount..<body.byteCount),
        of: body.extracting(prefix..<prefix + keyByteCount),
        at: Offset(Int64(bitPattern: body.load64(at: 0))))
    case .commit:
      let prefix = JournalEntryKind.commitPrefixByteCount
      guard body.byteCount >= prefix else { return nil }
      counts.commitCount += 1
      return visitor.takeCommit(
        Offset(Int64(bitPattern: body.load64(at: 0))),
        of: body.extracting(prefix..<body.byteCount))
    case .records: return readRecords(body, into: &visitor)
    default:
      guard kind.rawValue >= JournalEntryKind.firstOwn else { return nil }
      counts.otherCount += 1
      return visitor.take(kind, body)
    }
  }

  /// Passes each record of a `records` entry to `visitor`.
  private mutating func readRecords<Visitor: JournalVisitor & ~Copyable>(
    _ body: RawSpan, into visitor: inout Visitor
  ) -> Bool? {
    let prefix = JournalEntryKind.recordsPrefixByteCount
    guard body.byteCount >= prefix, Int(body.load32(at: 0)) <= body.byteCount - prefix else {
      return nil
    }
    var position = prefix + Int(body.load32(at: 0))
    let key = body.extracting(prefix..<position)
    while position < body.byteCount {
      let payload = position + JournalEntryKind.payloadPrefixByteCount
      guard payload <= body.byteCount,
        Int(body.load32(at: position + 8)) <= body.byteCount - payload
      else { return nil }
      let end = payload + Int(body.load32(at: position + 8))
      counts.recordCount += 1
      let offset = Offset(Int64(bitPattern: body.load64(at: position)))
      guard visitor.takeRecord(body.extracting(payload..<end), of: key, at: offset) else {
        return false
      }
      position = end
    }
    return true
  }
}

/// The number of entries of each kind.
public struct JournalCounts: Equatable, Sendable {
  /// The number of records.
  public var recordCount = 0
  /// The number of committed offsets.
  public var commitCount = 0
  /// The number of application-defined entries.
  public var otherCount = 0

  static func += (left: inout JournalCounts, right: JournalCounts) {
    left.recordCount += right.recordCount
    left.commitCount += right.commitCount
    left.otherCount += right.otherCount
  }
}
