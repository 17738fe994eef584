/// All logs by their keys, for any number of threads.
///
/// One lock protects the whole table. Any number of threads may read at once, or one may write. The methods for
/// single operations only search, allocate and copy under the lock. `read` and `write` hold it for as long as
/// their closure runs; do not call the same `Logs` from that closure.
public final class Logs: Sendable {
  @usableFromInline let lock = ReaderWriterLock()
  // SAFETY: the lock orders all access to the table, so neither the compiler nor the run time need to.
  @usableFromInline @exclusivity(unchecked) nonisolated(unsafe) var table: LogTable

  /// Makes an empty collection of logs.
  ///
  /// - Parameter seed: for the hash of keys. Keep it secret, or others can choose keys that collide.
  public init(seed: UInt64 = .random(in: .min ... .max)) {
    // SAFETY: the table is not shared yet.
    unsafe table = LogTable(seed: seed)
  }

  /// The table, with the lock held for as long as it is read or changed.
  @inlinable
  package var lockedTable: LogTable {
    _read {
      lock.lockShared()
      defer { lock.unlockShared() }
      // SAFETY: the lock is held in its shared way, so all other accesses are reads too.
      yield unsafe table
    }
    _modify {
      lock.lock()
      defer { lock.unlock() }
      // SAFETY: the lock is held, so this is the only access.
      yield unsafe &table
    }
  }

  /// Runs `body` while no other thread reads or writes.
  ///
  /// Call it once for a batch of requests.
  @inlinable
  public func write<Result: ~Copyable, Failure: Error>(
    _ body: (inout LogTable) throws(Failure) -> Result
  ) throws(Failure) -> Result {
    try body(&lockedTable)
  }

  /// Runs `body` while no thread writes.
  @inlinable
  public func read<Result: ~Copyable, Failure: Error>(
    _ body: (borrowing LogTable) throws(Failure) -> Result
  ) throws(Failure) -> Result {
    try body(lockedTable)
  }
}

// MARK: One operation, one section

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
  /// They take up to `byteLimit` bytes, but there are at least `least` records, whatever their size.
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

  /// Sets the committed offset of a key, unless it is further already, and creates the log if there is none.
  @inlinable
  public func commit(_ offset: Offset, of key: RawSpan) {
    write { table in
      table.commit(offset, of: table.logIndex(creating: key))
    }
  }

  /// The highest offset committed for a key; `nil` if none was.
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
