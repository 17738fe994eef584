@testable import Checking
@testable import Cluster
@testable import Platform
@testable import Driving

typealias KafkaLoad = Load

extension Load {
  /// A load of the kafka workload, as its options say, whose main phase has begun.
  init(_ options: Options, seed: UInt64 = 1, at now: Instant = 0) throws {
    self.init(
      options, AnyWorkload(KafkaWorkload(options.kafka, options.keys, seed: seed)), seed: seed,
      requestSpool: try Spool(), replySpool: try Spool())
    beginMainPhase(at: now)
  }

  /// What the workload knows, which must be kafka.
  var kafka: WorkloadSession<KafkaWorkload> {
    guard let session = workload.session as? WorkloadSession<KafkaWorkload> else {
      preconditionFailure("another workload than kafka")
    }
    return session
  }
  var history: KafkaHistory { kafka.workload.history }
}

extension Load {
  /// What waits for n0, the only node of most tests.
  var requests: ByteBuffer {
    _read { yield outboxes[0] }
    _modify { yield &outboxes[0] }
  }

  /// Deals with a line of the node in its `src`.
  mutating func take(_ text: String) -> ProtocolFault? {
    let sender = initializations.indices.first { text.contains("\"src\":\"n\($0)\"") }
    return take(InputBuffer.Line(bytes: Array(text.utf8).bytes, position: 0), of: sender ?? 0)
  }

  /// Gives up on the requests to n0 that have waited too long.
  mutating func giveUpOverdue(drainedAt: Instant) { giveUpOverdue(of: 0, drainedAt: drainedAt) }
}

extension LoadFigures {
  /// The names of kafka's kinds of operations.
  static let kafkaNames = KafkaOperationKind.timed.map(\.name)
}

extension WorkloadFacts {
  init(of workload: KafkaWorkload.Type) { self = KafkaWorkload(KafkaOptions(), seed: 1).facts }
}
