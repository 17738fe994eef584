// Nearly every reply carries the value that was sent, so the history stores only the values that differ,
// verbatim.

/// The history of an echo run: the value of each request and of its reply.
package struct EchoHistory {
  package private(set) var operations = Operations<EchoDetail>()
  /// The echoes that differ from their requests, as the JSON of the reply.
  private var differing: [[UInt8]] = []

  package init() {}

  /// Appends an echo; operations are appended in the order in which they complete or time out.
  ///
  /// - Parameter received: the echoed value; ignored unless the operation is ok.
  package mutating func appendEcho(
    _ ended: EndedOperation, number: UInt32, received: ReceivedEcho
  ) {
    var index = EchoDetail.same
    if case .other(let value) = received, ended.outcome == .ok {
      index = UInt32(differing.count)
      differing.append(value)
    }
    operations.append(ended, .echo, EchoDetail(number: number, differing: index))
  }

  /// The value that an operation received; `nil` unless it was ok.
  package func received(by operation: EchoOperation) -> ReceivedEcho? {
    guard operation.outcome == .ok else { return nil }
    let index = operation.detail.differing
    return index == EchoDetail.same ? .same : .other(differing[Int(index)])
  }

  /// The string that the workload sends for `number`.
  package static func value(_ number: UInt32) -> String { "Please echo \(number)" }
}

/// The value of a reply, compared with that of its request.
package enum ReceivedEcho: Equatable, Sendable {
  case same
  /// Another value, in JSON.
  case other([UInt8])
}

/// The kinds of operations of the echo workload.
package enum EchoOperationKind: UInt8, OperationKind {
  case echo

  package var name: String { "echo" }
}

/// The workload-specific data of an echo operation.
package struct EchoDetail: OperationDetail {
  package typealias Kind = EchoOperationKind

  /// The value of `differing` for a correct echo.
  static let same = UInt32.max

  /// The number in the string that was sent.
  let number: UInt32
  /// The index of the reply's value in `EchoHistory.differing`.
  let differing: UInt32
}

/// One operation of one client of the echo workload.
package typealias EchoOperation = Operation<EchoDetail>

extension EchoOperation {
  /// The number in the string that was sent.
  package var number: UInt32 { detail.number }
}
