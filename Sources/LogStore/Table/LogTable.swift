import MKPlatform

/// A collection of append-only logs, identified by their keys, without a lock.
///
/// Records and keys are opaque bytes. `Logs` wraps a table in a lock; a table that only one thread
/// uses needs none.
public struct LogTable: ~Copyable {
  /// Maps recently written keys to their logs.
  @usableFromInline var cache = KeyCache()
  /// Maps the hash of a key to its log.
  @usableFromInline var index = KeyIndex()
  /// All logs, in order of creation.
  @usableFromInline var logs = Pages<Log>()
  /// Keys of more than 8 bytes.
  var arena = ByteArena()
  @usableFromInline let hash: KeyHash
  /// The number of records in all logs, and their size in wire form.
  @usableFromInline var recordCount = 0
  @usableFromInline var recordByteCount = 0
  /// Bytes allocated for segments.
  @usableFromInline var segmentFootprint = 0
  /// Bytes allocated for everything else, with the index at the peak that it reaches while it grows.
  @usableFromInline package internal(set) var keyFootprint: Int = 0
  /// The limit that the methods named `…WithinLimit` observe, in bytes.
  @usableFromInline package var byteCountMax: Int = .max
  private let passByAddress = PassByAddress()

  /// Creates a table without logs.
  ///
  /// - Parameter seed: the seed of the key hash. Keep it secret, or an attacker can choose
  ///   colliding keys.
  public init(seed: UInt64 = .random(in: .min ... .max)) {
    hash = KeyHash(seed: seed)
    updateKeyFootprint()
  }
}

// MARK: Keys

extension LogTable {
  /// Finds a key that is not in the cache.
  @usableFromInline
  @inline(never)
  func indexed(word: UInt64, byteCount: Int) -> LogIndex? {
    indexed(hash.hash(word: word, byteCount: byteCount), word: word, byteCount: byteCount)
  }

  func indexed(_ hash: UInt64, word: UInt64, byteCount: Int) -> LogIndex? {
    index.entries.find(hash) { isKey(of: $0, word, byteCount) }
      ?? (index.isMigrating ? index.previous.find(hash) { isKey(of: $0, word, byteCount) } : nil)
  }

  private func isKey(of log: LogIndex, _ word: UInt64, _ byteCount: Int) -> Bool {
    logs[log.index].keyWord == word && Int(logs[log.index].keyByteCount) == byteCount
  }

  /// Returns the log of a key, or nil if the key has none.
  ///
  /// - Complexity: expected O(1), and O(n) in the bytes of a key of more than 8.
  @inlinable
  public func logIndex(of key: RawSpan) -> LogIndex? {
    guard key.byteCount > 8 else {
      return logIndex(ofWord: key.packedWord, byteCount: key.byteCount)
    }
    return logIndex(ofLong: key)
  }

  @usableFromInline
  func logIndex(ofLong key: RawSpan) -> LogIndex? {
    let hash = hash.hash(key)
    return index.entries.find(hash) { isKey(of: $0, key) }
      ?? (index.isMigrating ? index.previous.find(hash) { isKey(of: $0, key) } : nil)
  }

  private func isKey(of log: LogIndex, _ key: RawSpan) -> Bool {
    Int(logs[log.index].keyByteCount) == key.byteCount
      && arena.bytes(at: logs[log.index].keyWord, byteCount: key.byteCount).isEqual(to: key)
  }

  /// Finds or creates the log of a key that is not in the cache, and caches it.
  @usableFromInline
  @inline(never)
  mutating func findAndCache(word: UInt64, byteCount: Int) -> LogIndex {
    let log =
      indexed(word: word, byteCount: byteCount) ?? makeLog(word: word, byteCount: byteCount)
    cache.insert(log, word: word, byteCount: byteCount)
    return log
  }

  /// Finds or creates the log of a key.
  ///
  /// - Precondition: the key is shorter than 4 GiB, and there are fewer than 200 million logs.
  /// - Complexity: expected O(1), and O(n) in the bytes of a key of more than 8.
  @inlinable
  public mutating func logIndex(creating key: RawSpan) -> LogIndex {
    guard key.byteCount > 8 else {
      return logIndex(creatingWord: key.packedWord, byteCount: key.byteCount)
    }
    return logIndex(ofLong: key) ?? makeLog(long: key)
  }

  @usableFromInline
  mutating func makeLog(long key: RawSpan) -> LogIndex {
    add(Log(keyWord: arena.append(key), keyByteCount: key.byteCount), hash: hash.hash(key))
  }

  mutating func makeLog(word: UInt64, byteCount: Int) -> LogIndex {
    precondition(
      byteCount == 8 || word >> UInt64(8 * byteCount) == 0, "the word must be zero-padded")
    return add(
      Log(keyWord: word, keyByteCount: byteCount),
      hash: hash.hash(word: word, byteCount: byteCount))
  }

  private mutating func add(_ log: consuming Log, hash: UInt64) -> LogIndex {
    let logIndex = LogIndex(logs.count)
    logs.append(log)
    index.insert(hash, logIndex)
    updateKeyFootprint()
    return logIndex
  }

  /// Appends the key of a log to `bytes`.
  ///
  /// - Complexity: O(n) in the bytes of the key.
  public func appendKey(of log: LogIndex, to bytes: inout [UInt8]) {
    let byteCount = Int(logs[log.index].keyByteCount)
    let word = logs[log.index].keyWord
    if byteCount <= 8 {
      for index in 0..<byteCount { bytes.append(UInt8(truncatingIfNeeded: word >> (8 * index))) }
    } else {
      bytes.append(copying: arena.bytes(at: word, byteCount: byteCount))
    }
  }
}

// MARK: Records

extension LogTable {
  /// Adds a record at the end of a log.
  ///
  /// - Precondition: the payload is shorter than 4 GiB by 32 bytes or more.
  /// - Returns: the assigned offset, which is the previous value of `endOffset(of:)`.
  /// - Complexity: O(n) in the bytes of the payload; occasionally the open segment of at most 64
  ///   KiB is reallocated.
  @inlinable
  @inline(__always)
  public mutating func append(_ payload: RawSpan, to log: LogIndex) -> Appended {
    appendIntoFreeSpace(payload, to: log) ?? appendSlowly(payload, to: log)
  }

  /// The fast path of an append; it returns nil, with nothing changed, if it does not apply.
  @inlinable
  @inline(__always)
  mutating func appendIntoFreeSpace(_ payload: RawSpan, to log: LogIndex) -> Appended? {
    guard let (byteCount, appended) = logs[log.index].appendNext(payload) else { return nil }
    recordCount &+= 1
    recordByteCount &+= byteCount
    return appended
  }

  @usableFromInline
  mutating func appendSlowly(_ payload: RawSpan, to log: LogIndex) -> Appended {
    let offset = endOffset(of: log)
    appendMakingRoom(payload, to: log, at: offset)
    return Appended(offset: offset, digits: OffsetDigits(of: offset))
  }

  /// Adds a record at the given offset, which leaves a gap if it is not the next one.
  ///
  /// - Precondition: the payload is shorter than 4 GiB by 32 bytes or more.
  /// - Returns: false if there already is a record at or after `offset`, or if `offset` is negative
  ///   or above `Offset.last`.
  /// - Complexity: O(n) in the bytes of the payload; the first gap in a segment rewrites its slots
  ///   once.
  public mutating func append(
    _ payload: RawSpan, to log: LogIndex, at offset: Offset
  ) -> Bool {
    guard offset >= endOffset(of: log), offset <= .last else { return false }
    appendMakingRoom(payload, to: log, at: offset)
    return true
  }

  @usableFromInline
  mutating func appendMakingRoom(_ payload: RawSpan, to log: LogIndex, at offset: Offset) {
    let added = logs[log.index].append(payload, at: offset)
    recordCount += 1
    recordByteCount += added.recordByteCount
    segmentFootprint += added.allocatedByteCount
  }

  /// Appends a record that is already in wire form, `[5,"a"]`.
  ///
  /// - Precondition: `offset` is the record's, and at or after the end of the log.
  mutating func append(form: RawSpan, to log: LogIndex, at offset: Offset) {
    precondition(offset >= endOffset(of: log), "offsets must increase")
    segmentFootprint += logs[log.index].append(form: form, at: offset)
    recordCount += 1
    recordByteCount += form.byteCount + 1
  }

  /// Appends consecutive records of a segment with one copy, if they all fit into the log's open
  /// segment.
  ///
  /// - Precondition: `records` is not empty, and its first record lies at or after the end of the
  ///   log.
  /// - Returns: their size, or `nil`, with nothing changed, if they must be appended one by one.
  mutating func append(
    _ records: Range<Int>, of segment: borrowing Segment, to log: LogIndex
  ) -> Int? {
    guard let added = logs[log.index].append(records, of: segment) else { return nil }
    recordCount += records.count
    recordByteCount += added.recordByteCount
    segmentFootprint += added.allocatedByteCount
    return added.recordByteCount
  }

  /// Appends an entire segment to a log without copying its records.
  mutating func adopt(_ segment: consuming Segment, into log: LogIndex) {
    recordCount += segment.recordCount
    recordByteCount += Int(segment.recordByteCount)
    segmentFootprint += logs[log.index].adopt(segment)
  }

  /// Returns the offset of the next appended record: one more than that of the last record, or 0
  /// for an empty log.
  @inlinable
  @inline(__always)
  public func endOffset(of log: LogIndex) -> Offset {
    logs[log.index].endOffset
  }

  /// Returns the number of records in a log.
  ///
  /// - Complexity: O(segments).
  public func recordCount(of log: LogIndex) -> Int {
    logs[log.index].recordCount
  }
}

// MARK: Committed offsets

extension LogTable {
  /// Raises the committed offset of a log to `offset`; a committed offset never decreases.
  @inlinable
  @inline(__always)
  public mutating func commit(_ offset: Offset, of log: LogIndex) {
    logs[log.index].commit(offset)
  }

  /// Returns the highest offset committed for a log, or `nil` if there is none.
  @inlinable
  @inline(__always)
  public func committedOffset(of log: LogIndex) -> Offset? {
    logs[log.index].isCommitted ? logs[log.index].committed : nil
  }
}
