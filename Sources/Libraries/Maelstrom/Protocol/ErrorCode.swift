/// The numeric code of an error reply.
///
/// Maelstrom defines the codes below 1000 (`doc/protocol.md`, *Errors*). Programs can define their own from
/// 1000 up:
///
///     extension ErrorCode {
///       static let leaderUnknown = ErrorCode(custom: 1001)
///     }
public struct ErrorCode: RawRepresentable, Hashable, Sendable {
  /// The value of `code` in an error message.
  public let rawValue: Int

  /// Creates a code from any number, whether or not Maelstrom defines it.
  public init(rawValue: Int) { self.rawValue = rawValue }

  /// Creates a program-defined code.
  ///
  /// - Precondition: `number` is at least 1000; lower codes are reserved for Maelstrom.
  public init(custom number: Int) {
    precondition(number >= 1000, "error codes below 1000 are Maelstrom's")
    rawValue = number
  }

  /// No reply arrived in time; the operation may have taken effect or may do so later.
  public static let timeout = ErrorCode(rawValue: 0)
  /// The destination node does not exist.
  public static let nodeNotFound = ErrorCode(rawValue: 1)
  /// The receiver does not support this type of request.
  public static let notSupported = ErrorCode(rawValue: 10)
  /// The receiver cannot serve the request now, but may later.
  public static let temporarilyUnavailable = ErrorCode(rawValue: 11)
  /// The request lacks a member, or a member has the wrong type.
  public static let malformedRequest = ErrorCode(rawValue: 12)
  /// The receiver failed; the operation may have taken effect.
  public static let crash = ErrorCode(rawValue: 13)
  /// The operation was aborted and did not take effect.
  public static let abort = ErrorCode(rawValue: 14)
  /// The key does not exist.
  public static let keyDoesNotExist = ErrorCode(rawValue: 20)
  /// The key to be created already exists.
  public static let keyAlreadyExists = ErrorCode(rawValue: 21)
  /// A condition of the operation does not hold, such as the old value of a compare-and-swap.
  public static let preconditionFailed = ErrorCode(rawValue: 22)
  /// The transaction was aborted because it conflicted with another.
  public static let transactionConflict = ErrorCode(rawValue: 30)

  /// Whether the error guarantees that the operation did not and will not take effect.
  ///
  /// As in Maelstrom, timeouts, crashes, program-defined codes and unknown codes are indefinite.
  public var isDefinite: Bool {
    switch self {
    case .nodeNotFound, .notSupported, .temporarilyUnavailable, .malformedRequest, .abort,
      .keyDoesNotExist, .keyAlreadyExists, .preconditionFailed, .transactionConflict:
      true
    default: false
    }
  }
}

extension ErrorCode: CustomStringConvertible {
  /// Maelstrom's name for the code, or "error" followed by the number if it has none.
  public var description: String {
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
    default: "error \(rawValue)"
    }
  }
}
