import MKNodeServices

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
    precondition(number >= 1000, "error codes below 1000 are reserved for Maelstrom")
    rawValue = number
  }

  /// No reply arrived in time; the operation may have taken effect or may do so later.
  public static let timeout: ErrorCode = ErrorCode(.timeout)
  /// The destination node does not exist.
  public static let nodeNotFound: ErrorCode = ErrorCode(.nodeNotFound)
  /// The receiver does not support this type of request.
  public static let notSupported: ErrorCode = ErrorCode(.notSupported)
  /// The receiver cannot serve the request now, but may later.
  public static let temporarilyUnavailable: ErrorCode = ErrorCode(.temporarilyUnavailable)
  /// The request lacks a member, or a member has the wrong type.
  public static let malformedRequest: ErrorCode = ErrorCode(.malformedRequest)
  /// The receiver failed; the operation may have taken effect.
  public static let crash: ErrorCode = ErrorCode(.crash)
  /// The operation was aborted and did not take effect.
  public static let abort: ErrorCode = ErrorCode(.abort)
  /// The key does not exist.
  public static let keyDoesNotExist: ErrorCode = ErrorCode(.keyDoesNotExist)
  /// The key to be created already exists.
  public static let keyAlreadyExists: ErrorCode = ErrorCode(.keyAlreadyExists)
  /// A condition of the operation does not hold, such as the old value of a compare-and-swap.
  public static let preconditionFailed: ErrorCode = ErrorCode(.preconditionFailed)
  /// The transaction was aborted because it conflicted with another.
  public static let transactionConflict: ErrorCode = ErrorCode(.transactionConflict)

  /// Whether the error guarantees that the operation did not and will not take effect.
  ///
  /// As in Maelstrom, timeouts, crashes, program-defined codes and unknown codes are indefinite.
  public var isDefinite: Bool { standardCode?.isDefinite ?? false }

  private init(_ code: StandardErrorCode) { rawValue = Int(code.rawValue) }

  private var standardCode: StandardErrorCode? { StandardErrorCode(Int64(rawValue)) }
}

extension ErrorCode: CustomStringConvertible {
  /// Maelstrom's name for the code, or "error" followed by the number if it has none.
  public var description: String { standardCode?.name ?? "error \(rawValue)" }
}
