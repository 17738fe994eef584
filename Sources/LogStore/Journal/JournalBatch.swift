/// Entries that are written to a journal at once, as one frame.
///
/// Entries are copied in after the room for the frame's header, so the journal writes the frame with
/// one call and no further copy. The next batch reuses the memory.
public struct JournalBatch: ~Copyable {
  /// Room for the header, then the entries.
  var block = Block(capacity: 0)
  /// Bytes of the entries.
  public private(set) var byteCount = 0
  /// Number of entries.
  public private(set) var entryCount = 0
  /// The position of the last entry in the block, if `beginRecords` added it.
  private var openRecords: Int?

  /// The most that a batch may hold, in bytes of entries: a length has to fit in four bytes, and a
  /// batch is in memory as a whole, here and when it is read again.
  public static var byteCountMax: Int { 1 << 31 }

  /// Makes an empty batch, which allocates nothing.
  public init() {}

  /// Whether there is nothing to write.
  public var isEmpty: Bool { entryCount == 0 }

  /// Adds a record.
  ///
  /// - Precondition: the batch stays within `byteCountMax` bytes.
  /// - Complexity: O(n) in the bytes of key and payload; amortised, since the memory may grow.
  public mutating func addRecord(_ payload: RawSpan, to key: RawSpan, at offset: Offset) {
    let body = openEntry(
      .record,
      byteCount: JournalEntryKind.recordPrefixByteCount + key.byteCount + payload.byteCount)
    block.store(offset.rawValue, at: body)
    block.store(UInt32(key.byteCount), at: body + 8)
    block.copy(key, to: body + JournalEntryKind.recordPrefixByteCount)
    block.copy(payload, to: body + JournalEntryKind.recordPrefixByteCount + key.byteCount)
  }

  /// Adds a record whose key has up to 8 bytes, given as a word: the first byte lowest, zero above the
  /// last.
  ///
  /// - Precondition: as for the other `addRecord`.
  /// - Complexity: as there.
  public mutating func addRecord(
    _ payload: RawSpan, toWord word: UInt64, byteCount keyByteCount: Int, at offset: Offset
  ) {
    precondition(keyByteCount >= 0 && keyByteCount <= 8, "a word has up to 8 bytes")
    let body = openEntry(
      .record,
      byteCount: JournalEntryKind.recordPrefixByteCount + keyByteCount + payload.byteCount)
    block.store(offset.rawValue, at: body)
    block.store(UInt32(keyByteCount), at: body + 8)
    // All eight bytes are stored; those that are not the key's are written over, or lie after the
    // entry, where `openEntry` has made room.
    block.store(word, at: body + JournalEntryKind.recordPrefixByteCount)
    block.copy(payload, to: body + JournalEntryKind.recordPrefixByteCount + keyByteCount)
  }

  /// Begins an entry for records of one key, which is kept once for all of them; they are added by
  /// `addRecord(_:at:)`.
  ///
  /// - Precondition: the batch stays within `byteCountMax` bytes.
  public mutating func beginRecords(of key: RawSpan) {
    let prefix = JournalEntryKind.recordsPrefixByteCount
    let body = openEntry(.records, byteCount: prefix + key.byteCount)
    block.store(UInt32(key.byteCount), at: body)
    block.copy(key, to: body + prefix)
    openRecords = body - JournalEntryKind.headerByteCount
  }

  /// Adds a record of the key that `beginRecords` was given.
  ///
  /// - Precondition: no other entry was added since, and the batch stays within
  ///   `byteCountMax` bytes.
  /// - Complexity: O(n) in the bytes of the payload; amortised, since the memory may grow.
  public mutating func addRecord(_ payload: RawSpan, at offset: Offset) {
    guard let openRecords else { preconditionFailure("the last entry is none for records") }
    let start = FrameHeader.byteCount + byteCount
    let end = start + JournalEntryKind.payloadPrefixByteCount + payload.byteCount
    makeRoom(through: end)
    block.store(offset.rawValue, at: start)
    block.store(UInt32(payload.byteCount), at: start + 8)
    block.copy(payload, to: start + JournalEntryKind.payloadPrefixByteCount)
    block.store(
      UInt32(end - openRecords - JournalEntryKind.headerByteCount), at: openRecords)
    byteCount = end - FrameHeader.byteCount
  }

  /// Adds a committed offset.
  ///
  /// - Precondition: the batch stays within `byteCountMax` bytes.
  public mutating func addCommit(_ offset: Offset, of key: RawSpan) {
    let body = openEntry(
      .commit, byteCount: JournalEntryKind.commitPrefixByteCount + key.byteCount)
    block.store(offset.rawValue, at: body)
    block.copy(key, to: body + JournalEntryKind.commitPrefixByteCount)
  }

  /// Adds bytes of a kind of the caller's own.
  ///
  /// - Precondition: the batch stays within `byteCountMax` bytes.
  public mutating func add(_ kind: JournalEntryKind, _ bytes: RawSpan) {
    precondition(
      kind.rawValue >= JournalEntryKind.firstOwn, "records and commits have their own way")
    let body = openEntry(kind, byteCount: bytes.byteCount)
    block.copy(bytes, to: body)
  }

  /// Forgets the entries, and keeps the memory if it is no larger than `keptByteCountMax`.
  public mutating func removeAll(keepingCapacity keptByteCountMax: Int = 1 << 20) {
    byteCount = 0
    entryCount = 0
    openRecords = nil
    if block.byteCount > keptByteCountMax { block = Block(capacity: 0) }
  }

  /// Writes the header of an entry and makes room for its body, and for a word more.
  ///
  /// - Returns: where the body begins in the block.
  mutating func openEntry(_ kind: JournalEntryKind, byteCount bodyByteCount: Int) -> Int {
    let start = FrameHeader.byteCount + byteCount
    let body = start + JournalEntryKind.headerByteCount
    let end = body + bodyByteCount
    makeRoom(through: end)
    block.store(UInt32(bodyByteCount), at: start)
    block.store(kind.rawValue, at: start + 4)
    byteCount = end - FrameHeader.byteCount
    entryCount += 1
    openRecords = nil
    return body
  }

  /// Makes the block reach to `end`, and a word further.
  private mutating func makeRoom(through end: Int) {
    precondition(end - FrameHeader.byteCount <= Self.byteCountMax, "more than a batch may hold")
    if end + 8 > block.byteCount { grow(to: end + 8) }
  }

  private mutating func grow(to needed: Int) {
    let capacity = min(max(needed, 2 * block.byteCount, 4096), Int(UInt32.max))
    var larger = Block(capacity: capacity)
    if byteCount > 0 {
      let end = FrameHeader.byteCount + byteCount
      larger.copy(block.bytes(from: FrameHeader.byteCount, to: end), to: FrameHeader.byteCount)
    }
    block = larger
  }

  /// Completes the frame: puts a header in front of the entries.
  ///
  /// - Returns: how many bytes the frame has, from the beginning of `block`.
  mutating func seal(number: UInt64, durableNumber: UInt64, marker: UInt64) -> Int {
    if block.byteCount == 0 { grow(to: FrameHeader.byteCount) }
    let end = FrameHeader.byteCount + byteCount
    let header = FrameHeader(
      number: number, durableNumber: durableNumber, entryByteCount: UInt32(byteCount),
      entryChecksum: CRC32C.checksum(block.bytes(from: FrameHeader.byteCount, to: end)))
    header.store(in: &block, marker: marker)
    return end
  }
}
