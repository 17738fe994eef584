import Checking

// Maelstrom prints each line of the history into jepsen.log as soon as it happens, with tabs between:
//
//     2026-12-22 08:48:34,331{GMT}⇥INFO⇥[jepsen worker 1] jepsen.util: 1⇥:invoke⇥:cas⇥[0 [3 3]]
//
// There are no times but those of the clock on the wall, in milliseconds.

/// Finds the operations in `jepsen.log`.
struct LogReader {
  private static let mark = Array("] jepsen.util: ".utf8)
  private var start: Int64?

  /// The operation that a line of the log tells; `nil` if it tells something else.
  mutating func operation(in line: ArraySlice<UInt8>) throws(DataFault) -> HistoryLine? {
    guard var field = Self.firstField(of: line) else { return nil }
    var fields: [Range<Int>] = []
    while fields.count < 5, field <= line.endIndex {
      // The last field is the rest: an error that has tabs in it.
      let end =
        fields.count == 4 ? line.endIndex : line[field...].firstIndex(of: 0x09) ?? line.endIndex
      fields.append(field..<end)
      field = end + 1
    }
    guard fields.count >= 4 else { return nil }
    let texts = fields.prefix(3).map { String(decoding: line[$0], as: UTF8.self) }
    guard let name = OperationName(rawValue: String(texts[2].dropFirst())) else { return nil }
    let outcome: Outcome?
    do { outcome = try HistoryLine.outcome(String(texts[1].dropFirst())) } catch { return nil }
    let process = Int32(texts[0])
    guard process != nil || texts[0] == ":nemesis", let time = Self.milliseconds(line) else {
      throw .malformed
    }
    let begun = start ?? time
    start = begun
    let places = fields.map { $0.lowerBound - line.startIndex..<$0.upperBound - line.startIndex }
    return HistoryLine(
      outcome: outcome, process: process, name: name, time: max(0, time - begun) * 1_000_000,
      value: places[3], error: places.count > 4 ? places[4] : nil)
  }

  /// Where the fields of an operation begin; `nil` if a line tells something else.
  static func firstField(of line: ArraySlice<UInt8>) -> Int? {
    // The mark stands near the beginning: what comes before is a time and the name of a thread.
    guard let close = line.prefix(120).firstIndex(of: UInt8(ascii: "]")),
      line[close...].starts(with: mark)
    else { return nil }
    return close + mark.count
  }

  /// The time of a line in milliseconds since the first of the month.
  private static func milliseconds(_ line: ArraySlice<UInt8>) -> Int64? {
    let digits = line.prefix(23).split { !(0x30...0x39).contains($0) }
    let numbers = digits.compactMap { Int64(String(decoding: $0, as: UTF8.self)) }
    guard numbers.count == 7 else { return nil }
    return (((numbers[2] * 24 + numbers[3]) * 60 + numbers[4]) * 60 + numbers[5]) * 1000
      + numbers[6]
  }
}
