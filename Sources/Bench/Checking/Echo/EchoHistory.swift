import Platform

// What happened in a run of the echo workload: what each request asked to be echoed, and what came
// back. Nearly every reply carries what was sent, so only what differs is kept, as it stood.

/// Everything that a run of the echo workload did.
package struct EchoHistory {
  package private(set) var operations = Operations<EchoDetail>()
  /// The echoes that differ from their requests, as the JSON of the reply.
  private var differing: [[UInt8]] = []

  package init() {}

  package var count: Int { operations.count }

  /// Appends an echo, in the order in which they complete or are given up.
  ///
  /// - Parameter received: what an operation that is ok brought back.
  package mutating func appendEcho(
    _ ended: EndedOperation, number: UInt32, received: ReceivedEcho
  ) {
    var place = EchoDetail.same
    if case .other(let value) = received, ended.outcome == .ok {
      place = UInt32(differing.count)
      differing.append(value)
    }
    operations.append(ended, .echo, EchoDetail(number: number, differing: place))
  }

  /// What an operation brought back: nothing unless it was ok.
  package func received(by operation: EchoOperation) -> ReceivedEcho? {
    guard operation.outcome == .ok else { return nil }
    let place = operation.detail.differing
    return place == EchoDetail.same ? .same : .other(differing[Int(place)])
  }

  /// What the workload asks to be echoed, in words.
  package static func value(_ number: UInt32) -> String { "Please echo \(number)" }
}

/// What a reply carried instead of what was sent.
package enum ReceivedEcho: Equatable, Sendable {
  case same
  /// Another value, in JSON.
  case other([UInt8])
}

/// What a client of the echo workload set out to do.
package enum EchoOperationKind: UInt8, OperationKind {
  case echo

  package var name: String { "echo" }
}

/// What an operation of the echo workload was about, as `EchoHistory` keeps it.
package struct EchoDetail: OperationDetail {
  package typealias Kind = EchoOperationKind

  /// For `differing`: the value that was sent came back.
  static let same = UInt32.max

  /// The number in what was sent.
  let number: UInt32
  /// The index of the reply's value in `EchoHistory.differing`.
  let differing: UInt32
}

/// One operation of one client of the echo workload.
package typealias EchoOperation = Operation<EchoDetail>

extension EchoOperation {
  /// The number in what was sent.
  package var number: UInt32 { detail.number }
}

extension EchoHistory: ExplainedHistory {
  package func retell(_ place: LinePlace, in operation: EchoOperation) -> String {
    if place.direction == .request { return "echo of \"\(Self.value(operation.number))\"" }
    return switch received(by: operation) {
    case .same: "echo_ok"
    case .other(let value): "echo_ok with \(PrintableText.of(value, byteCountMax: 40))"
    case nil: "error"
    }
  }
}
