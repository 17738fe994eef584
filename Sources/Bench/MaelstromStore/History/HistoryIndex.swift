import MKPlatform

/// One operation of a history, without its value.
package struct IndexedOperation {
  package let process: Int32
  package let name: OperationName
  package let invoked: Int64
  package var completed: Int64 = .max
  /// The outcome; `nil` until the operation completes.
  var outcome: StoredOutcome?
  /// Why it did not succeed.
  package var error: OperationError.Kind?
  /// The code of its error reply, if the history gives it.
  package fileprivate(set) var errorCode: Int64?
  /// Whether Maelstrom has marked it as a final read, which it does in broadcast and the counters.
  package let isFinal: Bool
  /// Whether the operation sends a request to a node.
  package fileprivate(set) var sendsRequest: Bool
  /// The range of its requests in the worker's calls.
  package var calls: Range<Int> = 0..<0
  /// The worker whose calls these are.
  package var worker = 0

  package var isOK: Bool { outcome == .ok }
}

/// All operations of a history in invocation order, and the faults of the run.
package struct HistoryIndex {
  /// An operation that did not succeed, with the details that its line gives.
  package struct Failure {
    /// The operation's value, as EDN.
    package let value: String
    package let error: OperationError
  }

  /// How many failures of each kind retain their details, for short and for long errors.
  private static let shortFailureCountMax: Int = 20_000
  private static let longFailureCountMax: Int = 100

  package private(set) var operations: [IndexedOperation] = []
  /// The time of the last line.
  package private(set) var end: Int64 = 0
  /// The first failures of each kind, by the index of their operation.
  package private(set) var failures: [Int: Failure] = [:]
  /// The lines that begin and end faults, with their values as EDN.
  package private(set) var nemesisLines: [(line: HistoryLine, value: [UInt8])] = []
  package private(set) var defects: HistorySource.Defects = HistorySource.Defects()
  /// How many operations have an invocation and no completion.
  package private(set) var openCount: Int = 0
  /// Whether a poll that succeeded lacks its records; see `PollRecords`.
  private(set) var hasPollsWithoutRecords: Bool = false

  /// The fingerprint of each line, in the order of the file.
  private(set) var fingerprints: [Int] = []

  /// Whether the run may have had more operations than these.
  var isPartial: Bool { isFromLog || openCount > 0 || defects.isLastLineTruncated }
  /// Whether the operations come from `jepsen.log`, whose times are whole milliseconds.
  package private(set) var isFromLog: Bool = false

  /// Reads a history; the index is empty if there is none.
  ///
  /// - Parameters:
  ///   - source: the file with the operations.
  ///   - observe: called with each line of a client.
  package init(_ source: HistorySource?, observe: (HistoryLine, RawSpan) -> Void) {
    guard let source else { return }
    isFromLog = source.isLog
    var open: [Int32: Int] = [:]
    var failureCounts: [OperationError.Kind: Int] = [:]
    defects = source.forEachLine { line, bytes in
      fingerprints.append(line.fingerprint(bytes))
      end = line.time
      guard let process: Int32 = line.process else {
        return nemesisLines.append((line, bytes.extracting(line.value).copy))
      }
      observe(line, bytes)
      if line.outcome == nil {
        open[process] = operations.count
        openCount += 1
        return operations.append(
          IndexedOperation(
            process: process, name: line.name, invoked: line.time, isFinal: line.isFinal,
            sendsRequest: line.name != .crash && !line.seeksToBeginning))
      }
      guard let number: Int = open.removeValue(forKey: process) else { return }
      openCount -= 1
      operations[number].completed = line.time
      operations[number].outcome = line.outcome
      if PollRecords.areMissing(line, bytes) { hasPollsWithoutRecords = true }
      guard let range: Range<Int> = line.error else { return }
      let error: OperationError = OperationError(bytes.extracting(range))
      operations[number].error = error.kind
      operations[number].errorCode = error.code
      if error.kind == .noClient { operations[number].sendsRequest = false }
      failureCounts[error.kind, default: 0] += 1
      let isShort: Bool = range.count <= 1000
      let countMax: Int = isShort ? Self.shortFailureCountMax : Self.longFailureCountMax
      guard failureCounts[error.kind, default: 0] <= countMax else { return }
      let value: String = PrintableText.of(bytes.extracting(line.value), byteCountMax: 120)
      failures[number] = Failure(value: value, error: error)
    }
  }

  /// The indices of the operations that completed with an error.
  package var failedOperations: [Int] { operations.indices.filter { operations[$0].error != nil } }

  /// The operations that timed out.
  package var timeouts: [IndexedOperation] { operations.filter { $0.error == .timeout } }

  /// Associates an operation with its calls.
  mutating func connect(_ number: Int, to calls: Range<Int>, of worker: Int) {
    operations[number].calls = calls
    operations[number].worker = worker
  }
}
