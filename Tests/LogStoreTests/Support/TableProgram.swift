import Foundation
import LogStore

/// Runs a program of operations on a `LogTable` and on the naive twin, and compares the results.
///
/// Any byte string is a program: one byte selects an operation, and the following bytes are its
/// operands. Key sizes, payload sizes, offsets and limits are drawn from around the table's
/// boundaries. After each operation its result and the state of its key are compared; at the end,
/// the entire table is.
///
/// The fuzz target and the tests run the same programs, so this file uses only public API. The fuzzer
/// instruments every iteration of a loop, so long arrays are filled and compared by the C library.
struct TableProgram: ~Copyable {
  private var operands: ArraySlice<UInt8>
  private var table: LogTable
  private var naive = NaiveTable()
  /// All keys that have a log, in the order of their creation.
  private var keys: [Key] = []
  private var keyIndices: [Data: Int] = [:]
  /// The total size of the keys that are longer than a word.
  private var longKeyByteCount = 0
  /// The addresses of polled bytes that the table reported as pinned.
  private var pinned: [(log: LogIndex, offset: Int64, address: UnsafeRawPointer)] = []
  /// Bytes of all payloads so far.
  private var storedByteCount = 0
  /// The number of generated payloads and keys, which varies their bytes.
  private var madeCount = 0

  private struct Key {
    var bytes: [UInt8]
    var log: LogIndex
    /// A short alias for the twin, whose dictionary would be slow with long keys.
    var name: [UInt8]
  }

  /// The total size after which payloads are kept short, to limit the memory of a long program.
  private static let storedByteCountMax = 4 << 20

  private init(_ bytes: [UInt8]) {
    operands = bytes[...]
    table = LogTable(seed: 1)
  }

  /// Runs up to `operationCountMax` operations of a program.
  ///
  /// - Returns: a description of the first mismatch, or `nil` if there is none.
  static func firstMismatch(in bytes: [UInt8], operationCountMax: Int) -> String? {
    var program = TableProgram(bytes)
    var operationCount = 0
    while operationCount < operationCountMax, !program.operands.isEmpty {
      if let text = program.step() { return "operation \(operationCount): \(text)" }
      operationCount += 1
    }
    if let text = program.mismatchInStatistics() { return "at the end: \(text)" }
    for index in program.keys.indices {
      if let text = program.mismatchInAll(of: index) { return "at the end: \(text)" }
    }
    for range in program.pinned
    where program.table.firstRangeAddress(of: range.log, from: range.offset).start != range.address
    {
      return "at the end: the records of a log from \(range.offset) on have moved"
    }
    return nil
  }

  // MARK: Operations

  private mutating func step() -> String? {
    switch byte() % 12 {
    case 0...2: return append(count: 1, size: size())
    case 3: return append(count: Int(byte()) + 1, size: Int(byte()))
    case 4: return appendAtAnOffset()
    case 5, 6: return poll()
    case 7: return pollSeveral()
    case 8: return commit()
    case 9: return lookUp()
    case 10: return makeKeys(count: Int(byte() % 64) + 1, byteCount: byte() % 2 == 0 ? 8 : 12)
    default: return mismatchInStatistics()
    }
  }

  private mutating func append(count: Int, size: Int) -> String? {
    let index = creating(key())
    let key = keys[index].name
    for _ in 0..<count {
      let payload = payload(size)
      let expected = naive.append(payload, to: key)
      let appended = table.append(payload.span.bytes, to: keys[index].log)
      guard appended.offset.rawValue == expected else {
        return "appended at \(appended.offset), not \(expected)"
      }
      let digits = expected < 100_000_000 ? String(expected) : nil
      guard appended.digits.map(\.text) == digits else { return "wrong digits of \(expected)" }
    }
    return mismatch(at: index)
  }

  private mutating func appendAtAnOffset() -> String? {
    let index = creating(key())
    let key = keys[index].name
    let payload = payload(size())
    let end = naive.logs[key]?.endOffset ?? 0
    let gaps: [Int64] = [
      0, 0, 1, 2, -1, 255, 65_535, 65_536, (1 << 32) - 2, (1 << 32) - 1, 1 << 32, 1 << 40,
    ]
    let ends: [Int64] = [.min, -1, (1 << 62) - 2, (1 << 62) - 1, 1 << 62, .max]
    let choice = Int(byte())
    let offset =
      choice % 16 == 15 ? ends[choice / 16 % ends.count] : end + gaps[choice % gaps.count]
    let isExpected = naive.append(payload, to: key, at: offset)
    let isAdded = table.append(payload.span.bytes, to: keys[index].log, at: Offset(offset))
    guard isAdded == isExpected else { return "append at \(offset): \(isAdded)" }
    return mismatch(at: index)
  }

  private mutating func poll() -> String? {
    guard let index = someKey() else { return nil }
    let key = keys[index].name
    let offset = offset(in: key)
    let byteLimit = byteLimit(key, from: offset)
    let least = [1, 1, 0, 2, .max][Int(byte()) % 5]
    let expected = naive.poll(key, from: offset, byteLimit: byteLimit, atLeast: least)
    let polled = table.poll(keys[index].log, from: offset, byteLimit: byteLimit, atLeast: least)
    guard
      polled.bytes.isEqual(to: expected.bytes), polled.totals.recordCount == expected.records,
      polled.totals.byteCount == expected.bytes.count
    else {
      return "poll from \(offset), limit \(byteLimit), at least \(least) gave \(polled.totals)"
    }
    let first = table.firstRangeAddress(of: keys[index].log, from: offset)
    if first.isPinned, let start = first.start {
      pinned.append((keys[index].log, offset, start))
    }
    guard
      let range = table.onlyRangeBytes(keys[index].log, from: offset, byteLimit: byteLimit)
    else { return nil }
    let rest = naive.poll(key, from: offset, byteLimit: .max).bytes
    return range.isEqual(to: rest) && rest.count <= byteLimit
      ? nil : "the only range is not the rest"
  }

  /// Polls several keys into one output, as a poll reply does.
  private mutating func pollSeveral() -> String? {
    guard let first = someKey() else { return nil }
    let byteLimit = max(byteLimit(keys[first].name, from: 0), 0)
    var output: [UInt8] = []
    var expected: [UInt8] = []
    var totals = PollTotals()
    var expectedTotals = PollTotals()
    for _ in 0..<Int(byte() % 4) + 1 {
      guard let index = someKey() else { break }
      let key = keys[index].name
      let offset = offset(in: key)
      let polled = table.poll(
        keys[index].log, from: offset, byteLimit: byteLimit - totals.byteCount,
        atLeast: totals.recordCount == 0 ? 1 : 0)
      output += polled.bytes
      totals.recordCount += polled.totals.recordCount
      totals.byteCount += polled.totals.byteCount

      var isFirstOfKey = true
      for record in naive.logs[key]?.records ?? [] where record.offset >= offset {
        let byteCount = (isFirstOfKey ? 0 : 1) + NaiveTable.byteCount(record)
        guard expected.isEmpty || expected.count + byteCount <= byteLimit else { break }
        if !isFirstOfKey { expected.append(0x2C) }
        NaiveTable.appendForm(of: record, to: &expected)
        expectedTotals.recordCount += 1
        isFirstOfKey = false
      }
    }
    expectedTotals.byteCount = expected.count
    return output.isEqual(to: expected) && totals == expectedTotals
      ? nil : "polled several, limit \(byteLimit): \(totals), not \(expectedTotals)"
  }

  private mutating func commit() -> String? {
    let index = creating(key())
    let key = keys[index].name
    let offset = offset(in: key)
    naive.commit(offset, of: key)
    table.commit(Offset(offset), of: keys[index].log)
    return mismatch(at: index)
  }

  /// Looks up a key that may have no log, without creating one.
  private mutating func lookUp() -> String? {
    let key = key()
    let expected = keyIndices[Data(key)].map { keys[$0].log }
    guard table.logIndex(of: key.span.bytes) == expected else { return "another log of a key" }
    guard key.count <= 8 else { return mismatchInStatistics() }
    let word = key.reversed().reduce(UInt64(0)) { $0 << 8 | UInt64($1) }
    return table.logIndex(ofWord: word, byteCount: key.count) == expected
      ? mismatchInStatistics() : "another log of a word"
  }

  /// Creates many keys at once, so that the index resizes.
  private mutating func makeKeys(count: Int, byteCount: Int) -> String? {
    for _ in 0..<count {
      madeCount += 1
      let digits = Array(String(madeCount).utf8)
      let key = Array(repeating: UInt8(0x30), count: byteCount - digits.count) + digits
      let index = creating(key)
      naive.commit(Int64(madeCount), of: keys[index].name)
      table.commit(Offset(Int64(madeCount)), of: keys[index].log)
      if let text = mismatch(at: index) { return text }
    }
    return nil
  }

  // MARK: Operands

  /// The next byte; zero after the last.
  private mutating func byte() -> UInt8 { operands.popFirst() ?? 0 }

  /// Returns a key or payload size near one of the boundaries: a word, a shared record or string, a
  /// segment, a chunk or a page.
  private mutating func size() -> Int {
    let bounds = [
      0, 1, 4, 8, 9, 16, 24, 40, 64, 300, 1 << 14, (1 << 16) - 8, 1 << 16, 100_000,
    ]
    let bound = bounds[Int(byte()) % bounds.count]
    let distance = byte()
    // A record is longer than its payload, by up to 23 bytes.
    return max(0, bound + (distance < 128 ? Int(distance % 5) - 2 : Int(distance % 32) - 26))
  }

  private mutating func payload(_ size: Int) -> [UInt8] {
    madeCount += 1
    let byteCount = storedByteCount < Self.storedByteCountMax ? size : min(size, 300)
    storedByteCount += byteCount
    return Self.bytes(
      byteCount, UInt8(truncatingIfNeeded: madeCount), variant: UInt8(madeCount & 3))
  }

  /// Returns an existing key or an arbitrary one.
  private mutating func key() -> [UInt8] {
    let choice = byte()
    if choice % 2 == 1, !keys.isEmpty { return keys[Int(choice / 2) % keys.count].bytes }
    return Self.bytes(size(), 0x6B, variant: choice / 2 % 4)
  }

  /// Returns `count` copies of a byte, of which `variant` may change the first and the last.
  private static func bytes(_ count: Int, _ byte: UInt8, variant: UInt8) -> [UInt8] {
    [UInt8](unsafeUninitializedCapacity: count) { bytes, initializedCount in
      guard count > 0, let start = bytes.baseAddress else { return }
      memset(start, Int32(byte), count)
      initializedCount = count
      if variant & 1 == 1 { bytes[0] ^= 0x80 }
      if variant & 2 == 2 { bytes[count - 1] ^= 0x40 }
    }
  }

  private mutating func someKey() -> Int? {
    let choice = Int(byte())
    return keys.isEmpty ? nil : choice % keys.count
  }

  /// An offset at, before or after a record's, at the end of a log, or anywhere.
  private mutating func offset(in key: [UInt8]) -> Int64 {
    let records = naive.logs[key]?.records ?? []
    let choice = Int(byte())
    let anywhere: [Int64] = [.min, -1, 0, 1, (1 << 62) - 1, 1 << 62, .max - 1, .max]
    guard choice % 4 < 3, !records.isEmpty else { return anywhere[choice / 4 % anywhere.count] }
    return records[(choice / 4 * 16 + Int(byte())) % records.count].offset + Int64(choice % 4) - 1
  }

  /// Returns a limit near the size of some records, or an arbitrary one.
  private mutating func byteLimit(_ key: [UInt8], from offset: Int64) -> Int {
    let choice = Int(byte())
    let anything = [0, .max, .min, -1, 1, 9, 1 << 14, 1 << 16, 1 << 20]
    guard choice % 4 < 3 else { return anything[choice / 4 % anything.count] }
    let records = naive.logs[key]?.records ?? []
    let first = records.firstIndex { $0.offset >= offset } ?? records.count
    let some = records[first...].prefix(Int(byte()) + 1)
    // The size of these records with their commas, or one byte less or more.
    return some.reduce(0) { $0 + NaiveTable.byteCount($1) + 1 } - 1 + choice % 4 - 1
  }

  // MARK: Comparing

  /// Returns the index of a key in `keys`, and creates its log if necessary.
  private mutating func creating(_ key: [UInt8]) -> Int {
    let log = table.logIndex(creating: key.span.bytes)
    let data = Data(key)
    if let index = keyIndices[data] { return index }
    let index = keys.count
    keyIndices[data] = index
    if key.count > 8 { longKeyByteCount += key.count }
    keys.append(
      Key(bytes: key, log: log, name: withUnsafeBytes(of: UInt16(index)) { Array($0) }))
    naive.logs[keys[index].name] = NaiveTable.NaiveLog()
    return index
  }

  private func mismatch(at index: Int) -> String? {
    let key = keys[index]
    let log = key.log
    let twin = naive.logs[key.name] ?? NaiveTable.NaiveLog()
    var name: String { "key \(index) of \(key.bytes.count) bytes" }
    guard table.logIndex(of: key.bytes.span.bytes) == log else { return "\(name) has another log" }
    guard table.endOffset(of: log).rawValue == twin.endOffset else {
      return "\(name) ends at \(table.endOffset(of: log)), not \(twin.endOffset)"
    }
    guard table.recordCount(of: log) == twin.records.count else {
      return "\(name) has \(table.recordCount(of: log)) records, not \(twin.records.count)"
    }
    let committed = table.committedOffset(of: log)?.rawValue
    guard committed == twin.committed else {
      return "\(name) is committed at \(String(describing: committed))"
    }
    return nil
  }

  private func mismatchInAll(of index: Int) -> String? {
    if let text = mismatch(at: index) { return text }
    let key = keys[index]
    let expected = naive.poll(key.name, from: 0, byteLimit: .max).bytes
    let isSame = table.poll(key.log, from: 0).bytes.isEqual(to: expected)
    return isSame ? nil : "key \(index) of \(key.bytes.count) bytes has other records"
  }

  private func mismatchInStatistics() -> String? {
    let statistics = table.statistics
    let isRight =
      statistics.logCount == keys.count && statistics.recordCount == naive.recordCount
      && statistics.recordByteCount == naive.recordByteCount
      && statistics.allocatedByteCount >= naive.recordByteCount + longKeyByteCount
    return isRight
      ? nil : "\(statistics), not \(keys.count), \(naive.recordCount), \(naive.recordByteCount)"
  }
}

extension OffsetDigits {
  /// The digits as text.
  var text: String {
    withUnsafeBytes(of: word.littleEndian) { String(decoding: $0.prefix(count), as: UTF8.self) }
  }
}

extension [UInt8] {
  fileprivate func isEqual(to other: [UInt8]) -> Bool {
    count == other.count && memcmp(self, other, count) == 0
  }
}
