import LogStore

/// The naive twin of `LogTable`: a dictionary of arrays.
///
/// The fuzz target uses it too, so this file uses only public API.
struct NaiveTable {
  struct NaiveLog {
    var records: [(offset: Int64, payload: [UInt8])] = []
    var committed: Int64?

    var endOffset: Int64 { (records.last?.offset).map { $0 + 1 } ?? 0 }
  }

  var logs: [[UInt8]: NaiveLog] = [:]
  /// The number of appended records, and their size in wire form including commas.
  private(set) var recordCount = 0
  private(set) var recordByteCount = 0

  static func form(_ record: (offset: Int64, payload: [UInt8])) -> [UInt8] {
    var form: [UInt8] = []
    appendForm(of: record, to: &form)
    return form
  }

  /// Appends a record in wire form, `[offset,payload]`.
  static func appendForm(of record: (offset: Int64, payload: [UInt8]), to bytes: inout [UInt8]) {
    bytes.append(UInt8(ascii: "["))
    bytes += String(record.offset).utf8
    bytes.append(UInt8(ascii: ","))
    bytes += record.payload
    bytes.append(UInt8(ascii: "]"))
  }

  /// Returns the size of a record in wire form.
  static func byteCount(_ record: (offset: Int64, payload: [UInt8])) -> Int {
    "[,]".utf8.count + String(record.offset).utf8.count + record.payload.count
  }

  /// Appends a record and returns its offset.
  mutating func append(_ payload: [UInt8], to key: [UInt8]) -> Int64 {
    let offset = logs[key]?.endOffset ?? 0
    add((offset, payload), to: key)
    return offset
  }

  /// Adds a record at an offset, if that is after all others and not too high.
  mutating func append(_ payload: [UInt8], to key: [UInt8], at offset: Int64) -> Bool {
    guard offset >= logs[key]?.endOffset ?? 0, offset < 1 << 62 else { return false }
    add((offset, payload), to: key)
    return true
  }

  private mutating func add(_ record: (offset: Int64, payload: [UInt8]), to key: [UInt8]) {
    logs[key, default: NaiveLog()].records.append(record)
    recordCount += 1
    recordByteCount += Self.byteCount(record) + 1
  }

  mutating func commit(_ offset: Int64, of key: [UInt8]) {
    let committed = logs[key]?.committed ?? offset
    logs[key, default: NaiveLog()].committed = max(committed, offset)
  }

  /// Returns the result of a poll, rendered record by record.
  func poll(
    _ key: [UInt8], from offset: Int64, byteLimit: Int, atLeast least: Int = 1
  ) -> (bytes: [UInt8], records: Int) {
    var bytes: [UInt8] = []
    var count = 0
    for record in logs[key]?.records ?? [] where record.offset >= offset {
      let byteCount = bytes.count + (count == 0 ? 0 : 1) + Self.byteCount(record)
      guard count < least || byteCount <= byteLimit else { break }
      if count > 0 { bytes.append(0x2C) }
      Self.appendForm(of: record, to: &bytes)
      count += 1
    }
    return (bytes, count)
  }
}

extension LogTable {
  /// Returns the bytes of a poll, with its ranges concatenated.
  func poll(
    _ log: LogIndex, from offset: Int64, byteLimit: Int = .max, atLeast least: Int = 1
  ) -> (bytes: [UInt8], totals: PollTotals, ranges: Int) {
    var bytes: [UInt8] = []
    var ranges = 0
    let totals = forEachRange(
      of: log, from: Offset(offset), byteLimit: byteLimit, atLeast: least
    ) { range in
      range.withUnsafeBytes { bytes.append(contentsOf: $0) }
      ranges += 1
    }
    return (bytes, totals, ranges)
  }

  /// Returns the address of the first range of an unlimited poll, and whether that range is pinned.
  func firstRangeAddress(
    of log: LogIndex, from offset: Int64
  ) -> (start: UnsafeRawPointer?, isPinned: Bool) {
    var first: (start: UnsafeRawPointer?, isPinned: Bool) = (nil, false)
    _ = forEachRange(of: log, from: Offset(offset), byteLimit: .max) { range in
      if first.start == nil {
        first = (range.withUnsafeBytes { $0.baseAddress }, isPinned(range, of: log))
      }
    }
    return first
  }

  /// Returns a copy of the result of `onlyRange`.
  func onlyRangeBytes(_ log: LogIndex, from offset: Int64, byteLimit: Int) -> [UInt8]? {
    guard let range = onlyRange(of: log, from: Offset(offset), byteLimit: byteLimit) else {
      return nil
    }
    return range.array
  }
}

extension RawSpan {
  /// A copy of the bytes, since `#expect` takes no spans.
  var array: [UInt8] { withUnsafeBytes { Array($0) } }
}
