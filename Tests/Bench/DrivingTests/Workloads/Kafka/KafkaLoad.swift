@testable import MKChecking
@testable import MKCluster
@testable import MKDriving
@testable import MKPlatform

extension Load {
  /// A load of the kafka workload, with one client for each node, whose main phase has begun.
  init(
    nodeCount: Int = 1, seed: UInt64 = 1, at now: Instant = 0,
    _ change: (inout Options) -> Void = { _ in }
  ) throws {
    var options = Options()
    options.nodeCount = nodeCount
    options.clientCount = nodeCount
    options.kafka.crashSeconds = 0
    change(&options)
    self.init(
      options, options.makeWorkload(seed: seed), seed: seed,
      requestSpool: try Spool(), replySpool: try Spool())
    beginMainPhase(at: now)
  }

  /// The load's workload, which must be kafka.
  var kafka: WorkloadSession<KafkaWorkload> {
    guard let session = workload as? WorkloadSession<KafkaWorkload> else {
      preconditionFailure("another workload than kafka")
    }
    return session
  }
  var history: KafkaHistory { kafka.workload.history }

  /// The pending output for n0, the only node of most tests.
  var requests: ByteBuffer {
    _read { yield router.outboxes[0] }
    _modify { yield &router.outboxes[0] }
  }

  /// Handles a line of the node in its `src`.
  mutating func receive(_ text: String) -> ProtocolViolation? {
    let sender = initializations.indices.first { text.contains("\"src\":\"n\($0)\"") }
    return receive(InputBuffer.Line(bytes: Array(text.utf8).bytes, position: 0), of: sender ?? 0)
  }

  var waitingCount: Int? { (schedule as? EvenSchedule)?.waitingCount }

  /// Sets both clocks.
  mutating func advance(to now: Instant) { advance(to: now, timeoutTime: now) }

  /// Delivers n0's reply to a request; `requests` then holds only the requests that followed.
  @discardableResult
  mutating func answer(
    _ body: String, client: Int = 1, messageID: Int, at now: Instant = 1000
  ) -> ProtocolViolation? {
    advance(to: now)
    requests.removeAll()
    return receive(
      #"{"src":"n0","dest":"c\#(client)","body":{"in_reply_to":\#(messageID),\#(body)}}"#)
  }
}

extension LoadFigures {
  /// The names of kafka's kinds of operations.
  static let kafkaNames = KafkaOperationKind.timed.map(\.name)
}
