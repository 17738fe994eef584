import FastJSON
import MKChecking
import MKExplaining
import MKPlatform

/// Maelstrom's kafka workload: `doc/workloads.md` § Kafka, `maelstrom.workload.kafka` and
/// `jepsen.tests.kafka`.
struct KafkaWorkload: ~Copyable, Workload {
  /// How many clients are in the final phase at a time.
  static let finalClientsAtOnce: Int = 10

  static func description(of name: WorkloadName) -> WorkloadDescription {
    let offsets: RPC.Member = RPC.Member("offsets", .offsets)
    return WorkloadDescription(
      workload: name,
      rpcs: [
        RPC(
          "send", RPC.Member("key", .stringKey), RPC.Member("msg", .value), reply: "send_ok",
          RPC.Member("offset", .integer())),
        RPC(
          "poll", RPC.Member("offsets", .offsets, isOptional: true), reply: "poll_ok",
          RPC.Member("msgs", .records)),
        RPC("commit_offsets", offsets, reply: "commit_offsets_ok", operation: "poll"),
        RPC(
          "list_committed_offsets", RPC.Member("keys", .stringKeys),
          reply: "list_committed_offsets_ok", offsets, operation: "assign"),
      ],
      validSummary: "Every acknowledged value was polled, in order and at one offset.",
      optionGroups: [.keys, .kafka], program: "maelstrom-kafka", uniqueness: .perKey,
      keyForm: NumberForm(prefix: "\"", suffix: "\""), valueForm: NumberForm(minimum: 1),
      finalSubject: FinalSubject(noun: "key", manner: " from start to end"),
      finalClientsAtOnce: finalClientsAtOnce, crashesBeforeFinalPhase: true)
  }

  let format: KafkaOptions
  var generator: KafkaGenerator
  private var crashes: CrashSchedule
  var history: KafkaHistory = KafkaHistory()
  var clients: [KafkaClient]
  var payloads: PolledValueReader
  /// A buffer for the records of one key in the current reply.
  var polledRecords: [ObservedRecord] = []
  /// The number of sends that were acknowledged.
  private(set) var acknowledgedCount: Int = 0
  /// The keys that the final phase reads, once it has begun.
  var finalKeys: [Int] = []
  /// The number of clients that have not finished their final reads.
  var readingCount: Int = 0
  /// Whether the operations come from Maelstrom's history, where keys may have any name.
  private(set) var isImporting: Bool = false
  /// How many values that history has sent to each key; they count up from 1.
  private var sentCounts: [Int: Int] = [:]

  init(_ options: Options, seed: UInt64) {
    format = options.kafka
    crashes = CrashSchedule(
      secondsPerClient: format.crashRatio == nil ? format.crashSeconds : 0,
      clientCount: options.clientCount, seed: seed)
    generator = KafkaGenerator(format, options.keys, seed: seed)
    clients = Array(repeating: KafkaClient(), count: options.clientCount)
    payloads = PolledValueReader(format)
  }

  mutating func generate() -> Operation { generator.next() }

  mutating func begin(_ operation: inout Operation, by slot: Int, at time: Int64) {
    while history.keyNames.count < generator.keyCount {
      _ = history.addKey(String(history.keyNames.count))
    }
    guard operation.kind == .poll || operation.kind == .commitOffsets else { return }
    operation.polledAt = time
    clients[slot].highestPolled.removeAll(keepingCapacity: true)
    guard operation.offsets == nil else { return }
    operation.offsets = clients[slot].positions
    operation.commits = true
  }

  static func append(
    _ operation: Operation, _ ended: EndedOperation, to history: inout KafkaHistory
  ) {
    switch operation.kind {
    case .send:
      history.appendSend(
        ended, key: KeyNumber(truncatingIfNeeded: operation.key),
        value: ValueNumber(truncatingIfNeeded: operation.value), offset: operation.offset)
    case .commitOffsets where !operation.commits:
      history.appendCommit(ended, offsets: operation.keyOffsets ?? [])
    case .poll, .commitOffsets:
      history.appendPoll(
        ended, polled: operation.polled, replied: operation.polledAt ?? ended.completed)
    case .listCommittedOffsets:
      history.appendAssign(
        ended, keys: history.keySet(operation.keys.map { KeyNumber($0) }),
        listed: operation.keyOffsets)
    }
  }

  /// An assign changes nothing on the node, so it fails whatever the error, and its client stays.
  func outcome(of kind: KafkaRequest, isDefinite: Bool) -> Outcome {
    isDefinite || kind == .listCommittedOffsets ? .fail : .info
  }

  mutating func end(_ operation: Operation, by slot: Int, _ outcome: Outcome) {
    switch operation.kind {
    case .send where outcome == .ok:
      acknowledgedCount += 1
      generator.acknowledge(key: operation.key, offset: operation.offset)
    case .poll, .commitOffsets:
      guard outcome == .ok else { return }
      for position in clients[slot].highestPolled {
        generator.polled(key: position.key, offset: position.offset)
      }
    case .send, .listCommittedOffsets: break
    }
  }

  // MARK: Crashes

  mutating func crashesClient(at time: Int64) -> Bool {
    crashes.isDue(at: time) || generator.drawCrash()
  }

  mutating func recordCrash(_ ended: EndedOperation) {
    history.appendCrash(client: ended.client, node: ended.node, at: ended.completed)
  }

  mutating func replaceClient(_ slot: Int) { clients[slot] = clients[slot].successor }

  // MARK: Replays

  /// Creates the keys up to the highest alias, and gives each alias the name of its literal.
  mutating func nameKeys(_ literals: [Int: [UInt8]]) {
    guard let highest: Int = literals.keys.max() else { return }
    generator.createKeys(through: highest)
    for key in history.keyNames.count...highest {
      let literal: [UInt8] = literals[key] ?? []
      let name: JSONDocument? = try? JSONDocument(literal.bytes)
      _ = history.addKey((try? name?.root.string()) ?? String(key))
    }
  }

  /// Creates the operation's keys, and moves the client to the offsets of a poll that has them.
  ///
  /// The checker expects a client to continue in each key where it stopped, unless an assign removed the
  /// key. So such a seek is recorded as an assign of the keys in which the client does continue.
  mutating func prepare(toReplay operation: Operation, by slot: Int, _ moment: EndedOperation) {
    let keys: [Int] = operation.keys + (operation.offsets ?? []).map(\.key)
    generator.createKeys(through: keys.max() ?? operation.key)
    guard operation.kind == .poll, let offsets: [KeyPosition] = operation.offsets else { return }
    let continued: [KeyPosition] = clients[slot].positions.filter(Set(offsets).contains)
    if continued.count < clients[slot].positions.count {
      history.appendAssign(moment, keys: history.keySet(continued.map { KeyNumber($0.key) }))
    }
    clients[slot].positions = offsets
  }

  // MARK: Maelstrom's histories
  //
  //     send     [[:send "9" 1]]     [[:send "9" [0 1]]]
  //     poll     [[:poll]]           [[:poll {"9" [[0 1] [1 2]]}]]
  //     assign   ["9" "8"]           ["9" "8"]

  mutating func operation(
    invokedBy stored: StoredOperation, _ kind: KafkaRequest, _ value: JSONDocument
  ) throws -> Operation {
    isImporting = true
    var operation: Operation = Operation(kind: kind, polledAt: stored.repliedAt)
    if kind == .send {
      operation.key = Int(history.key(named: try value[0][1].string()))
      operation.value = Int(try value[0][2].number())
      generator.createKeys(through: operation.key)
      sentCounts[operation.key, default: 0] += 1
      // A damaged value must not size the checker's table; the margin allows for sends that overtake others.
      guard 1...sentCounts[operation.key, default: 0] + 1000 ~= operation.value else {
        throw UnreadableOperation()
      }
    } else if kind == .listCommittedOffsets {
      // The final assigns of some runs have integer keys.
      let names: [String] = try value.root.map { try (try? $1.string()) ?? String($1.integer()) }
      operation.keys = names.map { Int(history.key(named: $0)) }
    }
    return operation
  }

  func result(of operation: Operation, in value: RawSpan) throws -> JSONSlice? {
    guard operation.kind != .listCommittedOffsets else { return nil }
    let document: JSONDocument = try JSONDocument(value)
    if operation.kind == .send { return try document[0][2][0].slice }
    return try document[0][1].kind == .null ? nil : document[0][1].slice
  }
}
