/// Entries that are written to a journal atomically, as one frame.
///
/// The buffer reserves space for the frame header before the entries, so the journal writes the
/// frame with one call and no further copy. The next batch reuses the memory.
public struct JournalBatch: ~Copyable {
  /// Space for the frame header, followed by the entries.
  var block = Block(capacity: 0)
  /// The size of the entries in bytes.
  public private(set) var byteCount = 0
  /// The number of entries.
  public private(set) var entryCount = 0
  /// The position of the last entry in the block, if `beginRecords` added it.
  private var openRecords: Int?

  /// The maximum size of a batch's entries in bytes.
  ///
  /// The length must fit in four bytes, and the entire batch is held in memory for writing and for
  /// replay.
  public static var byteCountMax: Int { 1 << 31 }

  /// Creates an empty batch without allocating.
  public init() {}

  /// Whether the batch has no entries.
  public var isEmpty: Bool { entryCount == 0 }

  /// Adds a record with its key and offset.
  ///
  /// - Precondition: the batch stays within `byteCountMax` bytes.
  /// - Precondition: the records of each key reach the journal in the order of their offsets. This is not
  ///   checked, but a `LogTable` refuses the replay otherwise.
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

  /// Begins an entry that stores a key once for several records, which `addRecord(_:at:)` adds.
  ///
  /// - Precondition: the batch stays within `byteCountMax` bytes.
  public mutating func beginRecords(of key: RawSpan) {
    let prefix = JournalEntryKind.recordsPrefixByteCount
    let body = openEntry(.records, byteCount: prefix + key.byteCount)
    block.store(UInt32(key.byteCount), at: body)
    block.copy(key, to: body + prefix)
    openRecords = body - JournalEntryKind.headerByteCount
  }

  /// Adds a record for the key that was passed to `beginRecords(of:)`.
  ///
  /// Appending or writing the batch to a journal empties it, so call `beginRecords(of:)` again afterwards.
  ///
  /// - Precondition: since that call, no other entry was added and the batch was not emptied.
  /// - Precondition: the batch stays within `byteCountMax` bytes.
  /// - Complexity: O(n) in the bytes of the payload; amortised, since the memory may grow.
  public mutating func addRecord(_ payload: RawSpan, at offset: Offset) {
    guard let openRecords else { preconditionFailure("beginRecords must be called first") }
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

  /// Adds the committed offset of a key.
  ///
  /// A poll can return records that another thread has not journaled yet. Write the batch under the lock that
  /// orders the key's records, so that the commit cannot overtake them.
  ///
  /// - Precondition: the batch stays within `byteCountMax` bytes.
  /// - Precondition: a commit reaches the journal no earlier than the records that it covers. This is not
  ///   checked, but after a crash, new records could get offsets that are already committed.
  public mutating func addCommit(_ offset: Offset, of key: RawSpan) {
    let body = openEntry(
      .commit, byteCount: JournalEntryKind.commitPrefixByteCount + key.byteCount)
    block.store(offset.rawValue, at: body)
    block.copy(key, to: body + JournalEntryKind.commitPrefixByteCount)
  }

  /// Adds an application-defined entry.
  ///
  /// - Precondition: the batch stays within `byteCountMax` bytes.
  public mutating func add(_ kind: JournalEntryKind, _ bytes: RawSpan) {
    precondition(
      kind.rawValue >= JournalEntryKind.firstOwn, "the entry kind is reserved for the journal")
    let body = openEntry(kind, byteCount: bytes.byteCount)
    block.copy(bytes, to: body)
  }

  /// Removes all entries, and retains the buffer if it has at most `retainedByteCountMax` bytes.
  public mutating func removeAll(keepingCapacity retainedByteCountMax: Int = 1 << 20) {
    byteCount = 0
    entryCount = 0
    openRecords = nil
    if block.byteCount > retainedByteCountMax { block = Block(capacity: 0) }
  }

  /// Writes the header of an entry, and reserves space for its body and one word of padding.
  ///
  /// - Returns: the position of the body in the block.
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

  /// Grows the block to at least `end` plus one word of padding.
  private mutating func makeRoom(through end: Int) {
    precondition(end - FrameHeader.byteCount <= Self.byteCountMax, "the batch is too large")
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

  /// Completes the frame by writing its header before the entries.
  ///
  /// - Returns: the size of the frame, which starts at the beginning of `block`.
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
