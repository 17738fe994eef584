/// A thread-safe collection of append-only logs, identified by their keys.
///
/// One lock protects the whole table. Any number of threads may read at once, or one may write. The methods for
/// single operations only search, allocate and copy under the lock. `read` and `write` hold it for as long as
/// their closure runs; do not call the same `Logs` from that closure.
public final class Logs: Sendable {
  @usableFromInline let lock = ReaderWriterLock()
  // SAFETY: the lock orders all access to the table, so no dynamic exclusivity check is needed.
  @usableFromInline @exclusivity(unchecked) nonisolated(unsafe) var table: LogTable

  /// Creates an empty collection of logs.
  ///
  /// - Parameter seed: the seed of the key hash. Keep it secret, or an attacker can choose
  ///   colliding keys.
  public init(seed: UInt64 = .random(in: .min ... .max)) {
    // SAFETY: the table is not shared yet.
    unsafe table = LogTable(seed: seed)
  }

  /// The table, with the read lock held for as long as it is accessed.
  @inlinable
  package var readLockedTable: LogTable {
    _read {
      lock.lockShared()
      defer { lock.unlockShared() }
      // SAFETY: the lock is held in shared mode, so all concurrent accesses are reads.
      yield unsafe table
    }
  }

  /// The table, with the write lock held for as long as it is accessed.
  @inlinable
  package var writeLockedTable: LogTable {
    _read {
      lock.lock()
      defer { lock.unlock() }
      // SAFETY: the lock is held, so this is the only access.
      yield unsafe table
    }
    _modify {
      lock.lock()
      defer { lock.unlock() }
      // SAFETY: the lock is held, so this is the only access.
      yield unsafe &table
    }
  }

  /// Runs `body` with exclusive access to the table.
  ///
  /// Call it once for a batch of requests.
  @inlinable
  public func write<Result: ~Copyable, Failure: Error>(
    _ body: (inout LogTable) throws(Failure) -> Result
  ) throws(Failure) -> Result {
    try body(&writeLockedTable)
  }

  /// Runs `body` with shared, read-only access to the table.
  @inlinable
  public func read<Result: ~Copyable, Failure: Error>(
    _ body: (borrowing LogTable) throws(Failure) -> Result
  ) throws(Failure) -> Result {
    try body(readLockedTable)
  }
}

// MARK: Single operations

extension Logs {
  /// Adds a record to the log of `key`, and creates the log if there is none.
  ///
  /// - Returns: the offset of the record.
  @inlinable
  public func append(_ payload: RawSpan, to key: RawSpan) -> Offset {
    write { table in
      table.append(payload, to: table.logIndex(creating: key)).offset
    }
  }

  /// Appends the records of a key from `offset` on to `output`, each as `[offset,payload]`, separated by commas.
  ///
  /// The records total at most `byteLimit` bytes, except that the first `least` are always
  /// included.
  ///
  /// - Returns: the number of records and bytes; `nil` if the key has no log.
  @inlinable
  public func poll(
    _ key: RawSpan, from offset: Offset, byteLimit: Int, atLeast least: Int = 1,
    into output: inout [UInt8]
  ) -> PollTotals? {
    read { table in
      guard let log = table.logIndex(of: key) else { return nil }
      return table.forEachRange(
        of: log, from: offset, byteLimit: byteLimit, atLeast: least
      ) { range in
        output.append(copying: range)
      }
    }
  }

  /// Raises the committed offset of a key to `offset`, and creates the log if there is none.
  ///
  /// A committed offset never decreases. If you use a journal, write the commit after the records that it covers;
  /// see `JournalBatch.addCommit`.
  @inlinable
  public func commit(_ offset: Offset, of key: RawSpan) {
    write { table in
      table.commit(offset, of: table.logIndex(creating: key))
    }
  }

  /// Returns the highest offset committed for a key, or `nil` if there is none.
  @inlinable
  public func committedOffset(of key: RawSpan) -> Offset? {
    read { table in
      table.logIndex(of: key).flatMap { table.committedOffset(of: $0) }
    }
  }

  /// The size of all logs.
  public var statistics: Statistics {
    read { $0.statistics }
  }
}
