import MKPlatform

// A record of `jepsen.log` begins with a time, a level and a thread, and may continue on further lines:
//
//     2026-12-22 08:48:34,331{GMT}⇥WARN⇥[n0 stdout] maelstrom.process: Error!
//     java.lang.AssertionError: Assert failed: Invalid dest for message …

/// One record of `jepsen.log`.
package struct LogRecord {
  /// The lines of the record, with LF between them.
  let bytes: [UInt8]

  /// The index of the bracket that ends the thread's name.
  private var threadEnd: Int? {
    Self.isDated(bytes[...]) ? bytes.prefix(160).firstIndex(of: UInt8(ascii: "]")) : nil
  }

  /// The thread's name, such as `n0 stdout`.
  package var thread: String {
    guard let end: Int = threadEnd, let start: Int = bytes[..<end].firstIndex(of: UInt8(ascii: "["))
    else { return "" }
    return String(decoding: bytes[(start + 1)..<end], as: UTF8.self)
  }

  /// The text after the thread's name, such as `maelstrom.process: Error!` and the following lines.
  package var message: ArraySlice<UInt8> { threadEnd.map { bytes.dropFirst($0 + 2) } ?? bytes[...] }

  /// The name of the node, if this record reports the start of its process.
  package var launchedNode: String? {
    let prefix: String = "jepsen node "
    guard message.starts(with: "maelstrom.process: launching ".utf8), thread.hasPrefix(prefix)
    else { return nil }
    return String(thread.dropFirst(prefix.count))
  }

  /// Whether the level is `INFO`.
  package var isInformational: Bool {
    bytes.prefix(48).drop { $0 != 0x09 }.starts(with: "\tINFO".utf8)
  }

  /// The record's time in milliseconds since an arbitrary day.
  package var milliseconds: Int64? {
    guard Self.isDated(bytes[...]), bytes.count >= 23 else { return nil }
    func number(_ range: Range<Int>) -> Int64 {
      bytes[range].reduce(0) { 10 * $0 + Int64($1 & 0x0F) }
    }
    // Counting from March puts the leap day at the end of the year.
    let month: Int64 = (number(5..<7) + 9) % 12
    let year: Int64 = number(0..<4) - month / 10
    let day: Int64 = 365 * year + year / 4 + (153 * month + 2) / 5 + number(8..<10)
    let second: Int64 = ((day * 24 + number(11..<13)) * 60 + number(14..<16)) * 60 + number(17..<19)
    return second * 1000 + number(20..<23)
  }

  /// Whether a line begins with a date and a time, such as `2026-12-22 08:48`.
  package static func isDated(_ line: ArraySlice<UInt8>) -> Bool {
    let start: Int = line.startIndex
    return line.count >= 16 && line[start + 4] == UInt8(ascii: "-")
      && line[start + 7] == UInt8(ascii: "-") && line[start + 10] == 0x20
      && line[start + 13] == UInt8(ascii: ":")
  }
}

/// Reads `jepsen.log` record by record.
struct LogRecords {
  /// Further lines are dropped from a record that has reached this size.
  private static let byteCountMax: Int = 4_000_000

  private let file: TextFile
  /// The first line of the next record.
  private var pending: [UInt8]?
  /// Whether the end of the file was reached; what a running test appends after that is not read.
  private var hasEnded: Bool = false

  init(_ file: TextFile) {
    self.file = file
    file.rewind()
  }

  /// Returns the next record, without its stack trace, or `nil` at the end of the file.
  mutating func next() throws(TextFileError) -> LogRecord? {
    var record: [UInt8]? = pending.take()
    while let line: ArraySlice<UInt8> = try nextWholeLine() {
      if LogRecord.isDated(line) {
        if record != nil {
          pending = Array(line)
          break
        }
        record = Array(line)
      } else if record == nil {
        record = Array(line)
      } else if record?.count ?? 0 < Self.byteCountMax, !line.starts(with: "\tat ".utf8) {
        record?.append(0x0A)
        record?.append(contentsOf: line)
      }
    }
    return record.map { LogRecord(bytes: $0) }
  }

  /// Ignores a last line without a line ending: it may end within a value, and 12 must not be read for 123.
  private mutating func nextWholeLine() throws(TextFileError) -> ArraySlice<UInt8>? {
    if !hasEnded, let line: ArraySlice<UInt8> = try file.nextLine(), file.isLineTerminated {
      return line
    }
    hasEnded = true
    return nil
  }
}
