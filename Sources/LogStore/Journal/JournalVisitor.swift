/// Receives the entries of a journal, in the order in which they were written.
///
/// The bytes are valid during the call only. A method returns false if its entry contradicts earlier
/// ones; the journal is then refused as damaged at that entry.
public protocol JournalVisitor: ~Copyable {
  /// A record that was appended to the log of `key`, at this offset.
  mutating func takeRecord(_ payload: RawSpan, of key: RawSpan, at offset: Offset) -> Bool

  /// An offset that was committed.
  mutating func takeCommit(_ offset: Offset, of key: RawSpan) -> Bool

  /// Bytes of a kind of the caller's own.
  mutating func take(_ kind: JournalEntryKind, _ bytes: RawSpan) -> Bool
}

/// A table takes records and commits, and no other kinds.
extension LogTable: JournalVisitor {
  /// Appends a record at its offset; false if the log has reached that offset already.
  public mutating func takeRecord(
    _ payload: RawSpan, of key: RawSpan, at offset: Offset
  ) -> Bool {
    let log = logIndex(creating: key)
    guard offset == endOffset(of: log) else { return append(payload, to: log, at: offset) }
    _ = append(payload, to: log)
    return true
  }

  /// Commits an offset; always true.
  public mutating func takeCommit(_ offset: Offset, of key: RawSpan) -> Bool {
    commit(offset, of: logIndex(creating: key))
    return true
  }

  /// Refuses what it does not know.
  public mutating func take(_ kind: JournalEntryKind, _ bytes: RawSpan) -> Bool { false }
}
