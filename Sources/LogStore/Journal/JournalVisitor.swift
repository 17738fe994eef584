/// Receives the entries of a journal, in the order in which they were written.
///
/// The bytes are valid during the call only. A method returns false if its entry contradicts earlier
/// ones, or is an application-defined entry that the visitor does not accept. The journal is then refused at
/// that entry, with `JournalError.damaged`.
public protocol JournalVisitor: ~Copyable {
  /// Receives a record that was appended to the log of `key` at `offset`.
  mutating func takeRecord(_ payload: RawSpan, of key: RawSpan, at offset: Offset) -> Bool

  /// Receives an offset that was committed for `key`.
  mutating func takeCommit(_ offset: Offset, of key: RawSpan) -> Bool

  /// Receives an application-defined entry.
  mutating func take(_ kind: JournalEntryKind, _ bytes: RawSpan) -> Bool
}

extension JournalVisitor where Self: ~Copyable {
  /// Whether this visitor is a `LogTable` that has records.
  var isTableWithRecords: Bool {
    guard Self.self == LogTable.self else { return false }
    // SAFETY: the guard has established that the two types are identical. `as?` cannot cast a noncopyable value.
    let recordCount: Int = unsafe withUnsafePointer(to: self) { visitor in
      unsafe UnsafeRawPointer(visitor).assumingMemoryBound(to: LogTable.self).pointee.recordCount
    }
    return recordCount > 0
  }
}

/// A table accepts records and commits, and rejects all other entries.
extension LogTable: JournalVisitor {
  /// Appends a record at its offset, or returns false if the log has already reached that offset.
  public mutating func takeRecord(
    _ payload: RawSpan, of key: RawSpan, at offset: Offset
  ) -> Bool {
    let log = logIndex(creating: key)
    guard offset == endOffset(of: log) else { return append(payload, to: log, at: offset) }
    _ = append(payload, to: log)
    return true
  }

  /// Commits an offset and returns true.
  public mutating func takeCommit(_ offset: Offset, of key: RawSpan) -> Bool {
    commit(offset, of: logIndex(creating: key))
    return true
  }

  /// Rejects an application-defined entry by returning false.
  public mutating func take(_ kind: JournalEntryKind, _ bytes: RawSpan) -> Bool { false }
}
