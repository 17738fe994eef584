@testable import LogStore

/// A reference reader for the last file of a journal.
///
/// It follows the tables of `docs/formats.md` byte by byte and shares no code with the journal.
struct NaiveJournal: Equatable {
  var entries: [JournalEntry] = []
  var end = End.whole

  enum End: Equatable {
    case whole
    case tornTail(position: Int, intactFrameCount: Int)
    /// The file is refused at this position, which is nil if the version is unknown.
    case refused(position: Int?)
  }

  private let bytes: [UInt8]

  /// Reads file 1 of a journal that has no other.
  init(_ bytes: [UInt8], owner: [UInt8]) {
    self.bytes = bytes
    guard let headerByteCount = readHeader(owner) else { return }
    let marker = number(at: 32, 8)
    var position = headerByteCount
    var next: UInt64 = 1
    while position < bytes.count {
      guard let frame = frame(at: position, marker), frame.number == next, frame.isIntact else {
        classify(position, next, marker)
        return
      }
      guard readEntries(from: position + 40, to: frame.end) else { return }
      position = frame.end
      next += 1
    }
  }

  private func number(at position: Int, _ count: Int) -> UInt64 {
    (0..<count).reduce(0) { $0 | UInt64(bytes[position + $1]) << UInt64(8 * $1) }
  }

  /// CRC-32C, bit by bit.
  static func checksum(_ bytes: ArraySlice<UInt8>) -> UInt64 {
    var remainder: UInt32 = ~0
    for byte in bytes {
      remainder ^= UInt32(byte)
      for _ in 0..<8 {
        remainder = remainder & 1 == 1 ? remainder >> 1 ^ 0x82F6_3B78 : remainder >> 1
      }
    }
    return UInt64(~remainder)
  }

  private mutating func readHeader(_ owner: [UInt8]) -> Int? {
    end = .refused(position: 0)
    guard bytes.count >= 40, bytes.starts(with: Array("LogStore".utf8)) else { return nil }
    guard number(at: 8, 4) == 1 else {
      end = .refused(position: nil)
      return nil
    }
    let count = Int(number(at: 12, 4))
    guard count >= 44, count <= bytes.count, count <= 44 + 65_536 else { return nil }
    guard number(at: count - 4, 4) == Self.checksum(bytes[0..<count - 4]) else { return nil }
    let file = number(at: 16, 8)
    let first = number(at: 24, 8)
    guard file > 0, first > 0, first <= 1 << 62 else { return nil }
    end = .refused(position: 40)
    guard Array(bytes[40..<count - 4]) == owner else { return nil }
    end = .refused(position: 16)
    guard file == 1 else { return nil }
    end = .refused(position: 24)
    guard first == 1 else { return nil }
    end = .whole
    return count
  }

  private func frame(
    at position: Int, _ marker: UInt64
  ) -> (number: UInt64, durable: UInt64, end: Int, isIntact: Bool)? {
    guard position + 40 <= bytes.count, number(at: position, 8) == marker else { return nil }
    guard number(at: position + 36, 4) == Self.checksum(bytes[position..<position + 36]) else {
      return nil
    }
    let frame = number(at: position + 8, 8)
    let durable = number(at: position + 16, 8)
    let count = Int(number(at: position + 24, 4))
    let kind = number(at: position + 28, 4)
    guard durable < frame, kind == 1 && count > 0 || kind == 2 && count == 0 else { return nil }
    let end = position + 40 + count
    let isIntact =
      end <= bytes.count
      && Self.checksum(bytes[position + 40..<end]) == number(at: position + 32, 4)
    return (frame, durable, end, isIntact)
  }

  private mutating func classify(_ position: Int, _ next: UInt64, _ marker: UInt64) {
    var intactFrameCount = 0
    var later = position + 1
    var wasDurable = false
    while later < bytes.count {
      guard let frame = frame(at: later, marker), frame.number > next else {
        later += 1
        continue
      }
      if frame.durable >= next { wasDurable = true }
      intactFrameCount += frame.isIntact ? 1 : 0
      later = frame.isIntact ? frame.end : later + 1
    }
    end =
      wasDurable
      ? .refused(position: position)
      : .tornTail(position: position, intactFrameCount: intactFrameCount)
  }

  /// Returns false if an entry is malformed; `end` then holds its position.
  private mutating func readEntries(from start: Int, to frameEnd: Int) -> Bool {
    var position = start
    while position < frameEnd {
      end = .refused(position: position)
      guard position + 5 <= frameEnd else { return false }
      let body = position + 5
      let bodyEnd = body + Int(number(at: position, 4))
      guard bodyEnd <= frameEnd else { return false }
      switch bytes[position + 4] {
      case 1:
        guard bodyEnd - body >= 12 else { return false }
        let payload = body + 12 + Int(number(at: body + 8, 4))
        guard payload <= bodyEnd else { return false }
        entries.append(
          .record(
            key: Array(bytes[body + 12..<payload]), payload: Array(bytes[payload..<bodyEnd]),
            offset: Int64(bitPattern: number(at: body, 8))))
      case 2:
        guard bodyEnd - body >= 8 else { return false }
        entries.append(
          .commit(
            key: Array(bytes[body + 8..<bodyEnd]), offset: Int64(bitPattern: number(at: body, 8))))
      case 3:
        guard bodyEnd - body >= 4 else { return false }
        var record = body + 4 + Int(number(at: body, 4))
        guard record <= bodyEnd else { return false }
        let key = Array(bytes[body + 4..<record])
        while record < bodyEnd {
          guard bodyEnd - record >= 12 else { return false }
          let next = record + 12 + Int(number(at: record + 8, 4))
          guard next <= bodyEnd else { return false }
          entries.append(
            .record(
              key: key, payload: Array(bytes[record + 12..<next]),
              offset: Int64(bitPattern: number(at: record, 8))))
          record = next
        }
      case 16...255:
        entries.append(.other(kind: bytes[position + 4], bytes: Array(bytes[body..<bodyEnd])))
      default: return false
      }
      position = bodyEnd
    }
    end = .whole
    return true
  }
}

extension NaiveJournal {
  /// Describes how real recovery of the same file differs from this result, or returns nil if it
  /// agrees.
  func difference(owner: [UInt8]) -> String? {
    let directory = JournalDirectory(in: "data", of: owner)
    var disk = SimulatedDisk()
    disk.files = [.init(durable: bytes, cached: bytes)]
    disk.durableNames[directory.path] = .directory
    disk.durableNames[directory.filePath(1)] = .file(0)
    disk.cachedNames = disk.durableNames
    let found = disk.recover(owner: owner)
    guard found.entries == entries else { return "other entries are recovered" }
    let foundEnd: End
    switch (found.error, found.tornTail) {
    case (nil, nil): foundEnd = .whole
    case (nil, let tail?):
      foundEnd = .tornTail(position: tail.position, intactFrameCount: tail.intactFrameCount)
    case (.damaged(_, let position, _), _): foundEnd = .refused(position: position)
    case (.unknownVersion, _): foundEnd = .refused(position: nil)
    case (let error?, _): return "the journal says \(error), the twin \(end)"
    }
    guard foundEnd == end else { return "the journal says \(foundEnd), the twin \(end)" }
    guard found.error == nil else { return nil }
    // Recovery must leave an intact journal with the same entries.
    let again = found.disk.recover(owner: owner)
    if let error = again.error { return "what was recovered is refused: \(error)" }
    guard again.tornTail == nil else { return "the journal is truncated again" }
    return again.entries == entries ? nil : "the second recovery has other entries"
  }
}
