/// An error on the wire: a message of type `error`.
///
/// If a handler throws one, it is the answer to the request. If it is the answer to a call, the call throws it.
public struct RPCError: Error, Hashable, Sendable {
  /// The kind of error.
  public var code: ErrorCode
  /// An explanation for people.
  public var text: String

  /// An error of this code.
  public init(_ code: ErrorCode, _ text: String = "") {
    self.code = code
    self.text = text
  }
}

extension RPCError {
  /// The error that a message tells; nil if it tells none.
  init?(_ message: Message) {
    guard message.type == "error" else { return nil }
    code = (try? ErrorCode(rawValue: message.value("code"))) ?? .crash
    text = (try? message.value("text", as: String.self)) ?? ""
  }
}

extension RPCError: CustomStringConvertible {
  /// The code and the text.
  public var description: String { text.isEmpty ? "\(code)" : "\(code): \(text)" }
}
