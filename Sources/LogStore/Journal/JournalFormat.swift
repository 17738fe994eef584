// The layout of a journal file (docs/formats.md). Integers are little-endian, and nothing is aligned.
//
//     file       header │ frame │ frame │ …
//     frame      header │ entry │ entry │ …      what was written with one call, checked as one
//     entry      length │ kind │ bytes           a record, a commit, or what the caller says

import Platform

/// The beginning of a file.
///
///      0   8   "LogStore"
///      8   4   version of the format, 1
///     12   4   bytes of the whole header
///     16   8   number of the file, from 1
///     24   8   number of its first frame
///     32   8   marker
///     40   …   the owner's name
///      …   4   CRC-32C of all that
struct JournalFileHeader {
  var fileNumber: UInt64
  /// The number that its first frame has, once there is one.
  var firstFrameNumber: UInt64
  /// The first word of every frame: random, so that no client can put it into a payload.
  var marker: UInt64
  var owner: [UInt8]

  static let magic: [UInt8] = Array("LogStore".utf8)
  /// The version that is written, and the only one that is read.
  static let version: UInt32 = 1
  /// Bytes before the owner's name, and after it.
  static let leadingByteCount = 40
  static let checksumByteCount = 4
  /// More frames than can ever be written, and far from an overflow.
  static let frameNumberMax: UInt64 = 1 << 62
  /// The longest name of an owner.
  static let ownerByteCountMax = 1 << 16

  var byteCount: Int { Self.leadingByteCount + owner.count + Self.checksumByteCount }

  /// The header as it stands in the file.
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
    guard bytes.byteCount >= Self.leadingByteCount else { throw damaged("its header is cut short") }
    guard bytes.extracting(0..<8).isEqual(to: Self.magic.bytes) else {
      throw damaged("it does not begin with \"LogStore\"")
    }
    // Nothing else is known about another version, not even where its checksum is.
    let version = bytes.load32(at: 8)
    guard version == Self.version else { throw .unknownVersion(file: path, version: version) }
    let byteCount = Int(bytes.load32(at: 12))
    let end = byteCount - Self.checksumByteCount
    guard (0...Self.ownerByteCountMax).contains(end - Self.leadingByteCount) else {
      throw damaged("its header cannot be so long")
    }
    guard byteCount <= bytes.byteCount else { throw damaged("its header is cut short") }
    guard CRC32C.checksum(bytes.extracting(0..<end)) == bytes.load32(at: end) else {
      throw damaged("the checksum of its header is wrong")
    }
    fileNumber = bytes.load64(at: 16)
    firstFrameNumber = bytes.load64(at: 24)
    marker = bytes.load64(at: 32)
    owner = bytes.extracting(Self.leadingByteCount..<end).copy
    guard fileNumber > 0, firstFrameNumber > 0, firstFrameNumber <= Self.frameNumberMax else {
      throw damaged("its header has a number that is never given")
    }
  }
}

/// The beginning of a frame.
///
///      0   8   marker of the file
///      8   8   number of the frame: one more than of the frame before
///     16   8   number of the last frame that was durable when this one was written
///     24   4   bytes of the entries
///     28   1   kind: 1 entries, 2 none
///     29   3   zero
///     32   4   CRC-32C of the entries
///     36   4   CRC-32C of the 36 bytes before
struct FrameHeader {
  var number: UInt64
  var durableNumber: UInt64
  var entryByteCount: UInt32
  var entryChecksum: UInt32

  /// A mark has no entries; its header vouches for the frames before it.
  var isMark: Bool { entryByteCount == 0 }
  private var kind: UInt32 { isMark ? 2 : 1 }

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
  /// Reads a header; nil if the bytes are not a valid one.
  ///
  /// - Precondition: there are `byteCount` bytes.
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

/// The kind of an entry of a journal.
public struct JournalEntryKind: Hashable, Sendable {
  /// The byte that stands for it.
  public let rawValue: UInt8

  /// A record: its offset (8 bytes), the bytes of its key (4), the key, and the payload to the end.
  static let record = JournalEntryKind(unchecked: 1)
  /// A committed offset: the offset (8 bytes) and the key to the end.
  static let commit = JournalEntryKind(unchecked: 2)
  /// Records of one key: the bytes of the key (4), the key, and for each record its offset (8), the bytes
  /// of its payload (4), and the payload.
  static let records = JournalEntryKind(unchecked: 3)

  /// The lowest byte that a caller may use for kinds of its own; those below are the journal's.
  public static let firstOwn: UInt8 = 16

  /// A kind of the caller's own, whose bytes the journal keeps and does not read.
  ///
  /// - Precondition: `rawValue` is at least `firstOwn`.
  public init(_ rawValue: UInt8) {
    precondition(rawValue >= Self.firstOwn, "the kinds below are the journal's own")
    self.rawValue = rawValue
  }

  init(unchecked rawValue: UInt8) {
    self.rawValue = rawValue
  }

  /// Bytes of an entry before its body: the length of the body (4) and the kind (1).
  static var headerByteCount: Int { 5 }
  /// Bytes of a record's body before the key, and of a commit's.
  static var recordPrefixByteCount: Int { 12 }
  static var commitPrefixByteCount: Int { 8 }
  /// Bytes before the key of records, and before the payload of each.
  static var recordsPrefixByteCount: Int { 4 }
  static var payloadPrefixByteCount: Int { 12 }
}
