// The storage of a kafka history:
//
//     operations   48 bytes each   the common fields; a send's key, value and offset; the runs that
//                                  a poll returned; the keys that an assign named
//     observed     12 bytes each   the polled records by key, deduplicated (`ObservedLog`)
//     runs         12 bytes each   the ranges of `observed` that each reply listed
//     keySets       4 bytes each   the keys of the assigns
//     listings     16 bytes a key  the committed offsets in the replies to the assigns
//
// The records of a poll are appended when its reply is read, which is before the operation completes
// because a commit follows. The records of operations that then fail are used only in explanations.

/// A key's index in `KafkaHistory.keyNames`.
public typealias KeyNumber = UInt32

/// The generator's number of a value: 1, 2, 3 … for each key.
///
/// See also `KafkaHistory.inventedValue(_:)`.
public typealias ValueNumber = UInt32

/// The history of a kafka run, which the load generator records and the checker reads.
package struct KafkaHistory {
  package private(set) var operations = Operations<KafkaDetail>()
  package private(set) var runs = Chunks<PolledRun>()
  /// The records that polls have returned for each key.
  private(set) var observed: [ObservedLog] = []
  package private(set) var keySets = Chunks<KeyNumber>()
  /// The committed offsets that each successful assign was given; Maelstrom's histories lack them.
  private(set) var listings: [(operation: Int, offsets: [KeyOffset])] = []
  /// By operation, the offsets of the commits that follow no poll, which only replays have.
  private(set) var bareCommits: [Int: [KeyOffset]] = [:]
  package private(set) var keyNames: [String] = []
  private var keyNumbers: [String: KeyNumber] = [:]
  package private(set) var inventedPayloads = InventedValues()

  package init() {}

  package var count: Int { operations.count }

  // MARK: Names and values

  /// Adds a key and returns its number; numbers count up from 0.
  package mutating func addKey(_ name: String) -> KeyNumber {
    let number = KeyNumber(keyNames.count)
    keyNames.append(name)
    observed.append(ObservedLog())
    keyNumbers[name] = number
    return number
  }

  /// The number of a key in a reply; an unknown name is added as a new key.
  package mutating func key(named name: String) -> KeyNumber {
    keyNumbers[name] ?? addKey(name)
  }

  /// Interns a polled payload that is not in the generator's form; equal bytes get the same number.
  ///
  /// The checker detects payloads that have the generator's form but were not sent to their key.
  package mutating func inventedValue(_ payload: [UInt8]) -> ValueNumber {
    inventedPayloads.number(of: payload)
  }

  /// The bytes of an invented payload, or `nil` for a generated value.
  package func inventedPayload(_ value: ValueNumber) -> [UInt8]? { inventedPayloads[value] }

  // MARK: The records of a reply

  private var openRuns = 0

  /// Starts the records of one poll's reply.
  ///
  /// Replies must be appended one at a time, never interleaved.
  package mutating func beginPolled() {
    openRuns = runs.count
  }

  /// Adds the records that the current reply lists for one key, in their order.
  package mutating func appendPolled(key: KeyNumber, _ records: [ObservedRecord]) {
    var index = 0
    while index < records.count {
      let run = PolledRun(key: key, observed[Int(key)].intern(records, from: index))
      runs.append(run)
      index += Int(run.count)
    }
  }

  /// Records that the reply named a key with an empty list.
  ///
  /// Jepsen's checker counts that as a read, and forgets the client's position in that key.
  package mutating func appendPolledNothing(key: KeyNumber) {
    runs.append(PolledRun(key: key, 0..<0))
  }

  /// Ends the current reply, and returns its records for `appendPoll`.
  package mutating func endPolled() -> PolledRecords {
    PolledRecords(start: UInt32(openRuns), count: UInt32(runs.count - openRuns))
  }

  // MARK: Operations, in the order in which they complete or time out

  package mutating func appendSend(
    _ ended: EndedOperation, key: KeyNumber, value: ValueNumber, offset: Int64
  ) {
    operations.append(ended, .send, KafkaDetail(third: offset, first: key, second: value))
  }

  /// Appends a poll together with the commit that followed it.
  ///
  /// It is ok only if both were. If the commit fails, Maelstrom's client and the checker both
  /// forget the polled records.
  package mutating func appendPoll(_ ended: EndedOperation, polled: PolledRecords, replied: Int64) {
    operations.append(
      ended, .poll, KafkaDetail(third: replied, first: polled.start, second: polled.count))
  }

  /// Appends a commit that follows no poll, as a poll without records.
  package mutating func appendCommit(_ ended: EndedOperation, offsets: [KeyOffset]) {
    bareCommits[count] = offsets
    appendPoll(ended, polled: .none, replied: ended.invoked)
  }

  /// Appends an assign; the keys of one that failed are ignored.
  ///
  /// - Parameter listed: the committed offsets in its reply, if they are known.
  package mutating func appendAssign(
    _ ended: EndedOperation, keys: KeySet, listed: [KeyOffset]? = nil
  ) {
    if let listed { listings.append((count, listed)) }
    operations.append(
      ended, .assign, KafkaDetail(third: 0, first: keys.start, second: keys.count))
  }

  /// Appends a client crash, which has no lines and, as in Maelstrom, an indefinite outcome.
  package mutating func appendCrash(client: UInt32, node: UInt16 = 0, at time: Int64) {
    operations.append(
      EndedOperation(
        client: client, node: node, outcome: .info, invoked: time, completed: time, lines: nil),
      .crash, KafkaDetail(third: 0, first: 0, second: 0))
  }

  /// Stores the keys of an assign that is about to be appended.
  package mutating func keySet(_ keys: [KeyNumber]) -> KeySet {
    let start = keySets.count
    for key in keys { keySets.append(key) }
    return KeySet(start: UInt32(start), count: UInt32(keySets.count - start))
  }

  // MARK: Reading back

  /// The record at a zero-based index in a run.
  package func record(_ step: UInt32, of run: PolledRun) -> ObservedRecord {
    observed[Int(run.key)].records[Int(run.start) + Int(step)]
  }

  /// The records that a poll lists for a key, in their order.
  package func records(of key: KeyNumber, in poll: KafkaOperation) -> [ObservedRecord] {
    var records: [ObservedRecord] = []
    for run in runs[poll.polled.range] where run.key == key {
      records += observed[Int(key)].records[Int(run.start)..<Int(run.start + run.count)]
    }
    return records
  }

  /// The offsets that an operation tried to commit: for a poll, the highest of each key, or 0.
  package func commits(of number: Int) -> [KeyOffset] {
    let operation: KafkaOperation = operations[number]
    guard operation.isPollWithCommit else { return bareCommits[number] ?? [] }
    var commits: [KeyOffset] = []
    for index in operation.polled.range where runs[index].count > 0 {
      let run: PolledRun = runs[index]
      var highest: Int64 = commits.last?.key == run.key ? commits.removeLast().offset : 0
      for step in 0..<run.count { highest = max(highest, record(step, of: run).offset) }
      commits.append(KeyOffset(key: run.key, offset: highest))
    }
    return commits
  }

  /// The key with this name among those that a poll lists.
  package func key(named name: String, in poll: KafkaOperation) -> KeyNumber? {
    runs[poll.polled.range].first { keyNames[Int($0.key)] == name }?.key
  }

  /// The first poll in a range, of one client or of any, that returned a value and failed with its commit.
  package func uncommittedPoll(
    of value: ValueNumber, key: KeyNumber, in range: Range<Int>, by client: UInt32? = nil
  ) -> Int? {
    operations[range].firstIndex { poll in
      poll.isPollWithCommit && poll.outcome != .ok && (client == nil || poll.client == client)
        && records(of: key, in: poll).contains { $0.value == value }
    }
  }

  /// The operations before a poll, back to the last assign with which its client dropped a key.
  package func assignment(of key: KeyNumber, before poll: Int) -> Range<Int> {
    let client: UInt32 = operations[poll].client
    let drop: Int? = operations[..<poll].lastIndex {
      $0.kind == .assign && $0.outcome == .ok && $0.client == client
        && !keySets[$0.assigned.range].contains(key)
    }
    return (drop ?? 0)..<poll
  }

  /// The last record that a poll lists for a key; `nil` if it lists none.
  func lastRecord(of key: KeyNumber, in poll: Int) -> RecordLocation? {
    records(of: key, in: operations[poll]).indices.last.map {
      RecordLocation(poll: poll, key: key, index: $0)
    }
  }

  /// Calls `body` with each key of an assign.
  package func forEachKey(of set: KeySet, _ body: (KeyNumber) -> Void) {
    for index in set.range { body(keySets[index]) }
  }
}
