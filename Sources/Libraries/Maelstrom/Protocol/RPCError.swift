/// An error of Maelstrom's protocol, sent as a message of type `error`.
///
/// If a handler throws one, it is sent as the reply. If a call receives one as its reply, the call throws it.
public struct RPCError: Error, Hashable, Sendable {
  /// The kind of error.
  public var code: ErrorCode
  /// A human-readable explanation of the error.
  public var text: String

  /// Creates an error with a code and an optional explanation.
  public init(_ code: ErrorCode, _ text: String = "") {
    self.code = code
    self.text = text
  }
}

extension RPCError {
  /// Extracts the error from a message, or returns `nil` if its type is not `error`.
  init?(_ message: Message) {
    guard message.type == "error" else { return nil }
    code = (try? ErrorCode(rawValue: message.value("code"))) ?? .crash
    text = (try? message.value("text", as: String.self)) ?? ""
  }
}

extension RPCError: CustomStringConvertible {
  /// The error's code, followed by its text if there is one.
  public var description: String { text.isEmpty ? "\(code)" : "\(code): \(text)" }
}
