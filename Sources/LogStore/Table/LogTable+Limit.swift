// The limit is checked only on the paths that allocate, so an append into free space costs nothing extra.
// Each check uses an upper bound for the allocation, so `chargedByteCount` never exceeds `byteCountMax`.

extension LogTable {
  /// The most logs that the index can address.
  @inlinable
  static var logCountMax: Int { 200_000_000 }

  /// The memory that counts against `byteCountMax`: records, keys, committed offsets and indexes.
  ///
  /// - Complexity: O(1).
  @inlinable
  package var chargedByteCount: Int { segmentFootprint &+ keyFootprint }

  /// The number of logs.
  package var logCount: Int { logs.count }

  /// Recomputes `keyFootprint` after a log was added.
  mutating func updateKeyFootprint() {
    keyFootprint =
      cache.footprint + logs.footprint + arena.footprint
      + KeyIndex.peakFootprint(forLogCount: logs.count)
  }

  // MARK: Keys

  /// Returns whether `count` new logs fit within the limit, given the total size of their keys over 8 bytes.
  ///
  /// - Parameter reservedByteCount: the memory that must remain free besides.
  package func hasRoom(
    forLogCount count: Int, longKeyByteCount: Int, reserving reservedByteCount: Int = 0
  ) -> Bool {
    let growth: Int =
      logs.growthByteCountMax(appending: count)
      + KeyIndex.peakFootprint(forLogCount: logs.count + count)
      - KeyIndex.peakFootprint(forLogCount: logs.count)
      + arena.growthByteCountMax(appending: longKeyByteCount)
    return count == 0
      || logs.count + count <= Self.logCountMax
        && chargedByteCount + growth + reservedByteCount <= byteCountMax
  }

  /// Returns true if the keys in a text of this size certainly fit; a cheap test to make before `hasRoom`.
  ///
  /// A key takes at least four bytes of JSON and at most 128 bytes more than that in the table, and growing at
  /// most doubles what the keys take already.
  @inlinable
  @inline(__always)
  package func hasAmpleRoom(forKeysIn byteCount: Int) -> Bool {
    chargedByteCount &+ keyFootprint &+ 64 &* byteCount &+ (1 &<< 18) <= byteCountMax
      && logs.count &+ byteCount <= Self.logCountMax
  }

  /// Finds the log of a packed key of up to 8 bytes, or creates it if it fits together with its first record.
  ///
  /// - Precondition: `byteCount` is in `0...8`, and the remaining bytes of `word` are zero.
  @inlinable
  @inline(__always)
  package mutating func logIndexWithinLimit(
    creatingWord word: UInt64, byteCount: Int, forPayload payloadByteCount: Int
  ) -> LogIndex? {
    precondition(UInt(bitPattern: byteCount) <= 8, "the byte count must be in 0...8")
    return cache.find(word: word, byteCount: byteCount)
      ?? findAndCacheWithinLimit(word: word, byteCount: byteCount, forPayload: payloadByteCount)
  }

  @usableFromInline
  @inline(never)
  mutating func findAndCacheWithinLimit(
    word: UInt64, byteCount: Int, forPayload payloadByteCount: Int
  ) -> LogIndex? {
    var found: LogIndex? = indexed(word: word, byteCount: byteCount)
    if found == nil, hasRoom(forLogWithPayload: payloadByteCount, longKeyByteCount: 0) {
      found = makeLog(word: word, byteCount: byteCount)
    }
    if let found { cache.insert(found, word: word, byteCount: byteCount) }
    return found
  }

  /// Finds the log of a key of more than 8 bytes, or creates it if it fits together with its first record.
  package mutating func logIndexWithinLimit(
    creatingLong key: RawSpan, forPayload payloadByteCount: Int
  ) -> LogIndex? {
    if let log: LogIndex = logIndex(ofLong: key) { return log }
    return hasRoom(forLogWithPayload: payloadByteCount, longKeyByteCount: key.byteCount)
      ? makeLog(long: key) : nil
  }

  /// Returns whether a new log fits, and `appendWithinLimit` would then accept its first record.
  private func hasRoom(forLogWithPayload byteCount: Int, longKeyByteCount: Int) -> Bool {
    let first: Int = Log(keyWord: 0, keyByteCount: 0).growthByteCountMax(forPayload: byteCount)
    // Ample room for a text that is longer by `first` includes room for that many bytes.
    return hasAmpleRoom(forKeysIn: 8 + longKeyByteCount + first)
      || hasRoom(forLogCount: 1, longKeyByteCount: longKeyByteCount, reserving: first)
  }

  // MARK: Records

  /// Adds a record at the end of a log, as `append(_:to:)` does, if the limit allows that.
  @inlinable
  @inline(__always)
  package mutating func appendWithinLimit(_ payload: RawSpan, to log: LogIndex) -> Appended? {
    appendIntoFreeSpace(payload, to: log)
      ?? (hasRoom(forPayload: payload.byteCount, in: log) ? appendSlowly(payload, to: log) : nil)
  }

  @usableFromInline
  func hasRoom(forPayload byteCount: Int, in log: LogIndex) -> Bool {
    chargedByteCount + logs[log.index].growthByteCountMax(forPayload: byteCount) <= byteCountMax
  }

  // MARK: Committed offsets

  /// Returns whether committing an offset would change the committed offset of a log.
  package func isRaised(byCommitting offset: Offset, of log: LogIndex) -> Bool {
    committedOffset(of: log).map { $0 < offset } ?? true
  }
}

extension Log {
  /// Returns an upper bound for the memory that the next record allocates.
  fileprivate func growthByteCountMax(forPayload byteCount: Int) -> Int {
    // 64 bytes cover the offset, the slot and the allocator's overhead.
    let record: Int = byteCount + 64
    let capacity: Int = open.block.byteCount
    let segment: Int = max(record, Segment.capacity(growingFrom: capacity, for: capacity + record))
    // A large record seals two segments: the open one and its own.
    return segment + 16 + sealed.growthByteCountMax(appending: 2)
  }
}
