/// The error codes that Maelstrom defines (`doc/protocol.md` § Errors).
package enum StandardErrorCode: Int64, CaseIterable, Sendable {
  case timeout = 0
  case nodeNotFound = 1
  case notSupported = 10
  case temporarilyUnavailable = 11
  case malformedRequest = 12
  case crash = 13
  case abort = 14
  case keyDoesNotExist = 20
  case keyAlreadyExists = 21
  case preconditionFailed = 22
  case transactionConflict = 30

  /// Looks a code up; returns `nil` if there is none, or if Maelstrom does not define it.
  package init?(_ code: Int64?) {
    guard let code else { return nil }
    self.init(rawValue: code)
  }

  /// Maelstrom's name for the code.
  package var name: String {
    switch self {
    case .timeout: "timeout"
    case .nodeNotFound: "node-not-found"
    case .notSupported: "not-supported"
    case .temporarilyUnavailable: "temporarily-unavailable"
    case .malformedRequest: "malformed-request"
    case .crash: "crash"
    case .abort: "abort"
    case .keyDoesNotExist: "key-does-not-exist"
    case .keyAlreadyExists: "key-already-exists"
    case .preconditionFailed: "precondition-failed"
    case .transactionConflict: "txn-conflict"
    }
  }

  /// Whether the error guarantees that the operation did not and will not take effect.
  package var isDefinite: Bool { self != .timeout && self != .crash }

  /// Whether a correct node may return this error to a well-formed request.
  package var isOrdinary: Bool {
    switch self {
    case .timeout, .nodeNotFound, .notSupported, .malformedRequest, .crash: false
    case .temporarilyUnavailable, .abort, .keyDoesNotExist, .keyAlreadyExists, .preconditionFailed,
      .transactionConflict:
      true
    }
  }
}
