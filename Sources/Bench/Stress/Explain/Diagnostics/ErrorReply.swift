import MKExplaining
import MKMaelstromStore
import MKNodeServices
import MKPlatform

/// An error reply from a node.
struct ErrorReply {
  /// The error's code, name and text: `11 temporarily-unavailable "not now"`.
  let text: String
  /// The code, if it is known and an integer.
  let code: Int64?

  /// Parses a line; `nil` if it is not an error reply.
  init?(_ line: [UInt8]) {
    func member(_ name: String) -> ArraySlice<UInt8>? {
      LineLocation.reply(.member(name)).find(in: line).map { line[$0] }
    }
    guard member("type")?.elementsEqual(#""error""#.utf8) ?? false else { return nil }
    let code = member("code").map { String(decoding: $0, as: UTF8.self) } ?? "no code"
    self.code = Int64(code)
    let name = StandardErrorCode(self.code).map { " \($0.name)" } ?? ""
    let message = member("text").map { " " + PrintableText.of($0, byteCountMax: 120) } ?? ""
    text = "\(code)\(name)\(message)"
  }

  /// Reads the error of an operation, which has the name of its code.
  init(_ error: OperationError) {
    code = error.code
    text = (code.map { "\($0) " } ?? "") + error.errorText
  }

  /// Creates an error of which only the code is known.
  init(code: Int64?) {
    self.code = code
    let name: String = StandardErrorCode(code)?.name ?? "unknown"
    text = (code.map { "\($0) " } ?? "") + name + " (text not retained)"
  }

  /// Whether this is an ordinary answer in lin-kv: the key does not exist, or the precondition of a cas failed.
  func isExpectedInLinKV(for request: String) -> Bool {
    let standard: StandardErrorCode? = StandardErrorCode(code)
    return standard == .keyDoesNotExist && ["read", "cas"].contains(request)
      || standard == .preconditionFailed && request == "cas"
  }
}
