import Checking
import Platform

/// One operation of a history, without what it was about.
struct IndexedOperation {
  let process: Int32
  let name: OperationName
  let invoked: Int64
  var completed: Int64 = .max
  /// How it ended; `nil` while it has not.
  var outcome: Outcome?
  /// Whether it asks a node something.
  var asks: Bool
  /// What was asked and answered for it.
  var calls: Range<Int> = 0..<0
  /// The worker whose calls these are.
  var worker = 0
}

/// All operations of a history in the order in which they began, and what struck the cluster meanwhile.
struct HistoryIndex {
  private(set) var operations: [IndexedOperation] = []
  private(set) var clues = WorkloadClues()
  /// When the last line was written.
  private(set) var end: Int64 = 0
  /// Maelstrom's complaints about the first malformed replies, by operation.
  private(set) var reasons: [Int: String] = [:]
  /// The partitions, in the order in which they began.
  private(set) var partitions: [StoredPartition] = []

  /// Reads a history; an empty one if there is none.
  init(_ source: HistorySource?) {
    guard let source else { return }
    var open: [Int32: Int] = [:]
    _ = source.forEachLine { line, bytes in
      end = line.time
      guard let process = line.process else {
        return StoredPartition.note(line, bytes, in: &partitions)
      }
      if line.outcome == nil {
        open[process] = operations.count
        operations.append(
          IndexedOperation(
            process: process, name: line.name, invoked: line.time,
            asks: line.name != .crash && !line.seeksToBeginning))
      } else if let number = open.removeValue(forKey: process) {
        operations[number].completed = line.time
        operations[number].outcome = line.outcome
        if let error = line.error { note(bytes.extracting(error).copy, of: number) }
      }
      clues.note(line, bytes)
    }
  }

  /// The error if no client could be made, and so nothing was asked.
  private static let noClient = Array("[:no-client".utf8)
  private static let reasonCountMax = 100

  private mutating func note(_ error: [UInt8], of number: Int) {
    if error.starts(with: Self.noClient) { operations[number].asks = false }
    // Ordinary errors are short; only a long one can describe a malformed reply.
    guard error.count > 200, reasons.count < Self.reasonCountMax else { return }
    let text = String(decoding: error, as: UTF8.self)
    guard let start = text.firstRange(of: #"This is malformed because:\n\n"#) else { return }
    let end = text[start.upperBound...].firstRange(of: #"\n\n"#)?.lowerBound ?? text.endIndex
    let faults = text[start.upperBound..<end].replacing(#"\""#, with: "\"")
    reasons[number] = SchemaFault.text(of: faults.replacing(#"\n"#, with: " ").utf8)
  }

  /// Puts the calls of an operation beside it.
  mutating func connect(_ number: Int, to calls: Range<Int>, of worker: Int) {
    operations[number].calls = calls
    operations[number].worker = worker
  }
}
