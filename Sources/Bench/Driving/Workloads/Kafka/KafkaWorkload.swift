import Explaining
import Checking
import Cluster
import FastJSON

/// Maelstrom's kafka workload: `doc/workloads.md` § Kafka, `maelstrom.workload.kafka` and
/// `jepsen.tests.kafka`.
struct KafkaWorkload: ~Copyable, Workload {
  var facts: WorkloadFacts {
    WorkloadFacts(
      workload: .kafka,
      validSummary: "Every value that was acknowledged was polled, in order and at one offset.",
      finalSubject: FinalSubject(noun: "key", manner: " from start to end"),
      finalClientsAtOnce: 10, crashesBeforeFinalPhase: true)
  }

  let options: KafkaOptions
  var generator: KafkaGenerator
  private var crashes: CrashSchedule
  var history = KafkaHistory()
  var payloads: PolledValueReader
  /// The records of one key in the current reply.
  var polledRecords: [ShownRecord] = []
  /// Sends that were acknowledged.
  private(set) var acknowledgedCount = 0
  /// The keys that the final phase reads, once it has begun.
  var finalKeys: [Int] = []
  /// The number of clients that have not finished their final reads.
  var readingCount = 0
  /// The first commit that the final check found missing, and the first that it found too low.
  var wrongCommits: [WrongCommit] = []
  /// Whether every commit of the final phase was acknowledged.
  private(set) var areFinalCommitsKnown = true

  /// - Parameter clientCount: the number of clients, which scales the rate of crashes.
  init(
    _ options: KafkaOptions, _ keys: KeyOptions = KeyOptions(), clientCount: Int = 0, seed: UInt64
  ) {
    self.options = options
    crashes = CrashSchedule(
      secondsPerClient: options.crashRatio == nil ? options.crashSeconds : 0,
      clientCount: clientCount, seed: seed)
    generator = KafkaGenerator(options, keys, seed: seed)
    payloads = PolledValueReader(options)
  }

  func makeBody() -> KafkaReply { KafkaReply() }

  mutating func crashesClient(at time: Int64) -> Bool {
    crashes.isDue(at: time) || generator.drawCrash()
  }

  mutating func next() -> KafkaGenerator.Step { generator.next() }

  mutating func begin(
    _ step: KafkaGenerator.Step, by client: inout KafkaClient, at time: Int64
  ) -> KafkaRequest {
    while history.keyNames.count < generator.keyCount {
      _ = history.addKey(String(history.keyNames.count))
    }
    switch step {
    case .send(let key, let value):
      client.key = key
      client.value = value
      client.offset = 0
      return .send
    case .poll:
      client.polled = .none
      client.polledAt = time
      client.highestPolled.removeAll(keepingCapacity: true)
      return .poll
    case .assign(let keys):
      client.keysToAssign.removeAll(keepingCapacity: true)
      client.keysToAssign += keys
      return .listCommittedOffsets
    }
  }

  // MARK: Ending

  mutating func end(_ request: KafkaRequest, of client: inout KafkaClient, _ ended: EndedOperation)
  {
    switch request {
    case .send:
      history.appendSend(
        ended, key: KeyNumber(truncatingIfNeeded: client.key),
        value: ValueNumber(truncatingIfNeeded: client.value), offset: client.offset)
      guard ended.outcome == .ok else { return }
      acknowledgedCount += 1
      generator.acknowledge(key: client.key, offset: client.offset)
    case .poll, .commitOffsets:
      history.appendPoll(ended, polled: client.polled, replied: client.polledAt)
      if ended.outcome != .ok, readingCount > 0 { areFinalCommitsKnown = false }
      guard ended.outcome == .ok else { return }
      for position in client.highestPolled {
        generator.polled(key: position.key, offset: position.offset)
      }
    case .listCommittedOffsets:
      let keys = history.keySet(client.keysToAssign.map { KeyNumber($0) })
      history.appendAssign(ended, keys: keys)
    }
  }

  mutating func noteCrash(_ ended: EndedOperation) {
    history.appendCrash(client: ended.client, node: ended.node, at: ended.completed)
  }
}
