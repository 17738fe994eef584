import Testing

@testable import LogStore

typealias Record = (offset: Int64, payload: [UInt8])

/// A record whose payload has `size` bytes.
func record(at offset: Int, size: Int) -> Record {
  (Int64(offset), Array(repeating: 0x61, count: size))
}

extension Segment {
  /// A segment of these records, which must fit.
  init(_ records: [Record]) {
    self.init(base: 0)
    for record in records where !append(record) { Issue.record("no room at \(record.offset)") }
  }

  /// Appends a record as a log does, and returns false if it needs another segment.
  mutating func append(_ record: Record) -> Bool {
    let offset = Offset(record.offset)
    let payload = record.payload.span.bytes
    if offset == endOffset, let digits = OffsetDigits(of: offset) {
      if appendNext(payload, digits: digits) != nil { return true }
    }
    let opening = RecordForm.opening(of: offset)
    let touched = max(opening.byteCount + payload.byteCount + 2, opening.storedByteCount)
    guard makeRoom(for: touched, at: offset) else { return false }
    append(opening, payload, at: offset)
    return true
  }

  /// Expects that the segment holds these records, and that a search finds each of them.
  func expect(_ records: [Record], isDense: Bool? = nil) {
    if let isDense { #expect(self.isDense == isDense) }
    let forms = records.map { NaiveTable.form($0) + [0x2C] }
    #expect(Int(recordByteCount) == forms.reduce(0) { $0 + $1.count })
    let stored = (0..<recordCount).map { block.bytes(from: start(of: $0), to: end(of: $0)).array }
    #expect(stored == forms)
    guard let first = records.first?.offset, let last = records.last?.offset else { return }
    #expect(base.rawValue..<endOffset.rawValue == first..<last + 1)
    var offsets: [Int64] = [.min, .max] + Array(first - 2...min(last, first + 300) + 2)
    for (offset, _) in records { offsets += offset - 1...offset + 1 }
    for offset in Set(offsets) {
      let expected = records.firstIndex { $0.offset >= offset } ?? records.count
      #expect(lowerBound(of: Offset(offset)) == expected)
    }
  }
}
