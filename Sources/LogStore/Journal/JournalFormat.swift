// The layout of a journal file (docs/formats.md). Integers are little-endian, and nothing is aligned.
//
//     file       header │ frame │ frame │ …
//     frame      header │ entry │ entry │ …      the unit of writing and of checksums
//     entry      length │ kind │ bytes           a record, a commit, or application data

import MKPlatform

/// The header of a journal file.
///
///      0   8   "LogStore"
///      8   4   version of the format, 1
///     12   4   size of the header
///     16   8   number of the file, from 1
///     24   8   number of its first frame
///     32   8   marker
///     40   …   the owner's name
///      …   4   CRC-32C of all preceding bytes
struct JournalFileHeader {
  var fileNumber: UInt64
  /// The number of the file's first frame, which may not have been written yet.
  var firstFrameNumber: UInt64
  /// The first word of every frame.
  ///
  /// It is random, so a client cannot forge it in a payload.
  var marker: UInt64
  var owner: [UInt8]

  static let magic: [UInt8] = Array("LogStore".utf8)
  /// The version that is written, and the only one that is read.
  static let version: UInt32 = 1
  /// The number of bytes before and after the owner's name.
  static let leadingByteCount = 40
  static let checksumByteCount = 4
  /// A bound that no journal reaches and that is far from overflow.
  static let frameNumberMax: UInt64 = 1 << 62
  /// The maximum size of an owner's name.
  static let ownerByteCountMax = 1 << 16

  var byteCount: Int { Self.leadingByteCount + owner.count + Self.checksumByteCount }

  /// The encoded header.
  var bytes: [UInt8] {
    var block = Block(capacity: byteCount)
    block.copy(Self.magic.bytes, to: 0)
    block.store(Self.version, at: 8)
    block.store(UInt32(byteCount), at: 12)
    block.store(fileNumber, at: 16)
    block.store(firstFrameNumber, at: 24)
    block.store(marker, at: 32)
    block.copy(owner.bytes, to: Self.leadingByteCount)
    let end = byteCount - Self.checksumByteCount
    block.store(CRC32C.checksum(block.bytes(from: 0, to: end)), at: end)
    return block.bytes(from: 0, to: byteCount).copy
  }
}

extension JournalFileHeader {
  /// Reads the header at the beginning of `bytes`, which come from the file at `path`.
  init(_ bytes: RawSpan, of path: String) throws(JournalError) {
    func damaged(_ reason: String) -> JournalError {
      .damaged(file: path, position: 0, reason: reason)
    }
    guard bytes.byteCount >= Self.leadingByteCount else { throw damaged("its header is truncated") }
    guard bytes.extracting(0..<8).isEqual(to: Self.magic.bytes) else {
      throw damaged("it does not begin with \"LogStore\"")
    }
    // The rest of another version's header cannot be interpreted, not even its checksum.
    let version = bytes.load32(at: 8)
    guard version == Self.version else { throw .unknownVersion(file: path, version: version) }
    let byteCount = Int(bytes.load32(at: 12))
    let end = byteCount - Self.checksumByteCount
    guard (0...Self.ownerByteCountMax).contains(end - Self.leadingByteCount) else {
      throw damaged("its header has an invalid length")
    }
    guard byteCount <= bytes.byteCount else { throw damaged("its header is truncated") }
    guard CRC32C.checksum(bytes.extracting(0..<end)) == bytes.load32(at: end) else {
      throw damaged("the checksum of its header is wrong")
    }
    fileNumber = bytes.load64(at: 16)
    firstFrameNumber = bytes.load64(at: 24)
    marker = bytes.load64(at: 32)
    owner = bytes.extracting(Self.leadingByteCount..<end).copy
    guard fileNumber > 0, firstFrameNumber > 0, firstFrameNumber <= Self.frameNumberMax else {
      throw damaged("its header has an invalid file or frame number")
    }
  }
}

/// The header of a frame.
///
///      0   8   marker of the file
///      8   8   number of the frame: one more than that of the previous frame
///     16   8   number of the last frame that was durable when this one was written
///     24   4   size of the entries
///     28   1   kind: 1 entries, 2 checkpoint
///     29   3   zero
///     32   4   CRC-32C of the entries
///     36   4   CRC-32C of the preceding 36 bytes
struct FrameHeader {
  var number: UInt64
  var durableNumber: UInt64
  var entryByteCount: UInt32
  var entryChecksum: UInt32

  /// A checkpoint has no entries; it only records which earlier frames are durable.
  var isCheckpoint: Bool { entryByteCount == 0 }
  private var kind: UInt32 { isCheckpoint ? 2 : 1 }

  static var byteCount: Int { 40 }
  private static var checkedByteCount: Int { 36 }

  /// Writes the header at the beginning of a block.
  func store(in block: inout Block, marker: UInt64) {
    block.store(marker, at: 0)
    block.store(number, at: 8)
    block.store(durableNumber, at: 16)
    block.store(entryByteCount, at: 24)
    block.store(kind, at: 28)
    block.store(entryChecksum, at: 32)
    block.store(CRC32C.checksum(block.bytes(from: 0, to: Self.checkedByteCount)), at: 36)
  }
}

extension FrameHeader {
  /// Decodes a header, or returns nil if it is invalid.
  ///
  /// - Precondition: `bytes` has at least `byteCount` bytes.
  init?(_ bytes: RawSpan, marker: UInt64) {
    guard bytes.load64(at: 0) == marker else { return nil }
    let checked = bytes.extracting(0..<Self.checkedByteCount)
    guard CRC32C.checksum(checked) == bytes.load32(at: 36) else { return nil }
    number = bytes.load64(at: 8)
    durableNumber = bytes.load64(at: 16)
    entryByteCount = bytes.load32(at: 24)
    entryChecksum = bytes.load32(at: 32)
    guard durableNumber < number, bytes.load32(at: 28) == kind else { return nil }
  }
}

/// The kind of a journal entry.
public struct JournalEntryKind: Hashable, Sendable {
  /// The byte that encodes the kind in the file.
  public let rawValue: UInt8

  /// A record: the offset (8 bytes), the key's length (4), the key and the payload.
  static let record = JournalEntryKind(unchecked: 1)
  /// A committed offset: the offset (8 bytes) and the key.
  static let commit = JournalEntryKind(unchecked: 2)
  /// Several records of one key: the key's length (4 bytes) and the key; then, for each record, the
  /// offset (8), the payload's length (4) and the payload.
  static let records = JournalEntryKind(unchecked: 3)

  /// The lowest raw value of an application-defined kind; lower values are reserved.
  ///
  /// `ReplicationEntry` uses the values 17 to 20, so avoid those in a journal that also holds such
  /// entries.
  public static let firstOwn: UInt8 = 16

  /// Creates an application-defined kind, whose entries the journal stores without interpreting
  /// them.
  ///
  /// - Precondition: `rawValue` is at least `firstOwn`.
  public init(_ rawValue: UInt8) {
    precondition(rawValue >= Self.firstOwn, "the entry kind is reserved for the journal")
    self.rawValue = rawValue
  }

  init(unchecked rawValue: UInt8) {
    self.rawValue = rawValue
  }

  /// The size of an entry's header: the body's length (4) and the kind (1).
  static var headerByteCount: Int { 5 }
  /// The number of bytes before the key in a `record` body and in a `commit` body.
  static var recordPrefixByteCount: Int { 12 }
  static var commitPrefixByteCount: Int { 8 }
  /// The number of bytes before the key and before each payload in a `records` body.
  static var recordsPrefixByteCount: Int { 4 }
  static var payloadPrefixByteCount: Int { 12 }
}
