import Foundation
import TestSupport

@testable import MKMaelstromStore
@testable import MKStress

/// Writes the folder of a run in Maelstrom's format, one operation at a time.
struct StoreWriter {
  /// An operation and its messages.
  struct Operation {
    var process = 0
    var node = "n0"
    let name: String
    /// The value of the invocation, as EDN; `result` is that of the completion.
    var value = "nil"
    var type = "ok"
    var result: String?
    var error: String?
    var options = ""
    var exchanges: [(request: TestValue.Members, reply: TestValue.Members?)]
  }

  private let folder: TemporaryFolder
  private let concurrency: Int
  var history: [String] = []
  /// The clients' lines of the history as records of `jepsen.log`.
  private(set) var logRecords = ""
  private var journals: [FressianWriter]
  /// How many more events each file records, if it ends early.
  private var remainingEventCounts: [Int: Int] = [:]
  private var time: Int64 = 1_000_000
  private var eventCount = 0
  private var messageCount = 0
  private var requestCounts: [Int: Int] = [:]
  /// The offset of the journal's clock from the history's.
  private static let clock: Int64 = 5_000_000_000

  init(_ operations: Operation..., concurrency: Int = 1) throws {
    folder = try TemporaryFolder()
    self.concurrency = concurrency
    journals = Array(repeating: FressianWriter(), count: concurrency + 1)
    for operation in operations { append(operation) }
  }

  /// Advances the clock.
  mutating func wait(seconds: Int64) { time += seconds * 1_000_000_000 }
  mutating func wait(microseconds: Int64) { time += microseconds * 1000 }

  /// Appends a record to `logRecords`, whose clock has whole milliseconds.
  mutating func log(_ message: String) {
    let milliseconds = Int(time / 1_000_000)
    logRecords += LogText.info(
      message, second: 10 + milliseconds / 1000, millisecond: milliseconds % 1000)
  }

  /// Appends an operation that ends before the next begins; `handler` runs after each of its requests.
  mutating func append(_ operation: Operation, handler: (inout StoreWriter) -> Void = { _ in }) {
    line(operation, "invoke", operation.value)
    let client = "c\(operation.process + 1)"
    for (request, reply) in operation.exchanges {
      let number = requestCounts[operation.process, default: 0] + 1
      requestCounts[operation.process] = number
      let worker = operation.process % concurrency
      message(worker, client, operation.node, request + [("msg_id", .integer(Int64(number)))])
      handler(&self)
      guard let reply else { continue }
      message(
        concurrency, operation.node, client, reply + [("in_reply_to", .integer(Int64(number)))],
        receiver: worker)
    }
    line(operation, operation.type, operation.result ?? operation.value, operation.error)
  }

  /// Appends a setup request and, if there is one, its reply.
  mutating func setUp(
    _ type: String, reply: TestValue.Members? = nil,
    to receiver: String = "c0"
  ) {
    message(0, "c0", "n0", [("type", .string(type)), ("msg_id", .integer(1))])
    if let reply { appendMessage(reply, to: receiver) }
  }

  /// Appends an `init` for another node, which does not reply.
  mutating func appendUnansweredInit(to node: String, from client: String) {
    message(0, client, node, [("type", .string("init")), ("msg_id", .integer(1))])
  }

  /// Starts a partition that lasts for the whole run; `grudge` has its links, as EDN.
  mutating func startPartition(_ grudge: String) {
    for value in [":one", "[:isolated \(grudge)]"] {
      history.append(
        "{:index \(history.count), :time 1, :type :info, :process :nemesis, "
          + ":f :start-partition, :value \(value)}")
    }
  }

  /// Appends both lines of an operation of the nemesis, with its `effect` between them; the values are EDN.
  mutating func nemesis(
    _ name: String, _ result: String, target: String = "nil",
    effect: (inout StoreWriter) -> Void = { _ in }
  ) {
    nemesisLine(name, target)
    effect(&self)
    nemesisLine(name, result)
  }

  private mutating func nemesisLine(_ name: String, _ value: String) {
    time += 100_000
    history.append(
      "{:index \(history.count), :time \(time), :type :info, :process :nemesis, "
        + ":f :\(name), :value \(value)}")
  }

  /// Appends a message from n0 that never arrives.
  mutating func appendLostMessage(to receiver: String) {
    message(concurrency, "n0", receiver, [("type", .string("gossip"))], arrives: false)
  }

  /// Appends a message from n0, by default to the nodes' journal file.
  mutating func appendMessage(_ body: TestValue.Members, to receiver: String, file: Int? = nil) {
    message(file ?? concurrency, "n0", receiver, body, receiver: 0)
  }

  private mutating func line(
    _ operation: Operation, _ type: String, _ value: String, _ error: String? = nil
  ) {
    time += 100_000
    history.append(
      "{:index \(history.count), :time \(time), :type :\(type), :process \(operation.process), "
        + ":f :\(operation.name), :value \(value)\(error.map { ", :error \($0)" } ?? "")"
        + "\(operation.options)}")
    let fields = ["\(operation.process)", ":\(type)", ":\(operation.name)", value, error]
    log("jepsen.util: " + fields.compactMap(\.self).joined(separator: "\t"))
  }

  /// Appends the sending of a message to one file, and its receipt to the file `receiver`.
  mutating func message(
    _ file: Int, _ source: String, _ destination: String,
    _ body: TestValue.Members, receiver: Int? = nil, arrives: Bool = true
  ) {
    let receive = send(file, source, destination, body, receiver: receiver ?? concurrency)
    if arrives { receive(&self) }
  }

  /// Appends the sending of a message from n0, and returns a function that appends its receipt.
  mutating func appendMessageInFlight(_ body: TestValue.Members, to receiver: String)
    -> (inout StoreWriter) -> Void
  {
    send(concurrency, "n0", receiver, body, receiver: 0)
  }

  private mutating func send(
    _ file: Int, _ source: String, _ destination: String, _ body: TestValue.Members, receiver: Int
  ) -> (inout StoreWriter) -> Void {
    let message = messageCount
    messageCount += 1
    func record(in writer: inout StoreWriter, file: Int, isSend: Bool) {
      writer.time += 100_000
      if writer.remainingEventCounts[file] != 0 {
        writer.remainingEventCounts[file]? -= 1
        writer.journals[file].event(
          writer.eventCount, at: writer.time + Self.clock, isSend: isSend, message: message,
          from: source, to: destination, body)
      }
      writer.eventCount += 1
    }
    record(in: &self, file: file, isSend: true)
    return { record(in: &$0, file: receiver, isSend: false) }
  }

  /// Omits the later events of a journal file, like those that are still buffered when a run is interrupted.
  mutating func endJournal(file: Int, afterEventCount count: Int = 0) {
    remainingEventCounts[file] = count
  }

  /// Truncates the nodes' journal file, as killing a run does.
  mutating func truncateNodeJournal(byteCount: Int) {
    journals[concurrency].bytes.removeLast(byteCount)
  }

  /// Truncates the journal file of the first worker.
  mutating func truncateWorkerJournal(byteCount: Int) { journals[0].bytes.removeLast(byteCount) }

  /// Overwrites a byte in the nodes' journal file.
  mutating func corruptNodeJournal(at position: Int) {
    journals[concurrency].bytes[position] = 0xF1
  }

  /// Removes the journal, as in a copy of a run or a short run that was interrupted.
  mutating func removeJournal() { journals = [] }

  /// Writes the folder and reads it as a run; the nodes' logs last only as long as the writer.
  func read(
    results: String? = nil, log: String? = nil, hasHistory: Bool = true,
    nodeLogs: [String: String] = [:]
  ) throws -> StoredRun {
    func write(_ bytes: some Sequence<UInt8>, _ name: String) throws {
      let url = URL(fileURLWithPath: "\(folder.path)/\(name)")
      try FileManager.default.createDirectory(
        at: url.deletingLastPathComponent(), withIntermediateDirectories: true)
      try Data(bytes).write(to: url)
    }
    if hasHistory { try write((history.joined(separator: "\n") + "\n").utf8, "history.edn") }
    if let results { try write(results.utf8, "results.edn") }
    if let log { try write(log.utf8, "jepsen.log") }
    for (node, text) in nodeLogs { try write(text.utf8, "node-logs/\(node).log") }
    for (number, journal) in journals.enumerated() {
      try write(journal.bytes, "net-journal/\(number).fressian")
    }
    return try withExtendedLifetime(folder) { try StoredRun(RunLocation(folder.path)) }
  }
}

extension StoreWriter.Operation {
  /// A successful send of the kafka workload.
  static func send(_ key: String, _ value: Int64, at offset: Int64, by process: Int = 0) -> Self {
    Self(
      process: process, name: "send", value: "[[:send \"\(key)\" \(value)]]",
      result: "[[:send \"\(key)\" [\(offset) \(value)]]]",
      exchanges: [
        (
          [("type", .string("send")), ("key", .string(key)), ("msg", .integer(value))],
          [("type", .string("send_ok")), ("offset", .integer(offset))]
        )
      ])
  }

  /// A poll that finds some records of a key, and commits.
  static func poll(_ key: String, _ records: [(Int64, Int64)], by process: Int = 0) -> Self {
    let list = records.map { TestValue.list([.integer($0.0), .integer($0.1)]) }
    return Self(
      process: process, name: "poll", value: "[[:poll]]",
      result: "[[:poll {\"\(key)\" \(TestValue.list(list).edn)}]]",
      exchanges: [
        (
          [("type", .string("poll")), ("offsets", .object([(key, .integer(0))]))],
          [("type", .string("poll_ok")), ("msgs", .object([(key, .list(list))]))]
        ),
        (
          [("type", .string("commit_offsets")), ("offsets", .object([(key, .integer(1))]))],
          [("type", .string("commit_offsets_ok"))]
        ),
      ])
  }

  /// An echo that is answered only if `type` is `ok`.
  static func echo(_ number: Int, type: String = "ok", error: String? = nil) -> Self {
    let text = "Please echo \(number)"
    return Self(
      name: "echo", value: "\"\(text)\"", type: type,
      result: type == "ok" ? "{:type \"echo_ok\", :echo \"\(text)\"}" : nil, error: error,
      exchanges: [
        (
          [("type", .string("echo")), ("echo", .string(text))],
          type == "ok" ? [("type", .string("echo_ok")), ("echo", .string(text))] : nil
        )
      ])
  }
}
