import MKExplaining
import MKMaelstromStore
import MKNodeServices
import MKPlatform

/// An error reply from a node.
struct ErrorReply {
  /// The error's code, name and text: `11 temporarily-unavailable "not now"`.
  let text: String
  /// The code; `nil` if it is no integer, or not known.
  let number: Int64?
  private var code: StandardErrorCode? { StandardErrorCode(number) }

  /// Parses a line; `nil` if it is not an error reply.
  init?(_ line: [UInt8]) {
    func member(_ name: String) -> ArraySlice<UInt8>? {
      LineLocation.reply(.member(name)).find(in: line).map { line[$0] }
    }
    guard member("type")?.elementsEqual(#""error""#.utf8) ?? false else { return nil }
    let code = member("code").map { String(decoding: $0, as: UTF8.self) } ?? "no code"
    number = Int64(code)
    let name = StandardErrorCode(number).map { " \($0.name)" } ?? ""
    let message = member("text").map { " " + PrintableText.of($0, byteCountMax: 120) } ?? ""
    text = "\(code)\(name)\(message)"
  }

  /// Reads the error of an operation, which has the name of its code.
  init(_ error: OperationError) {
    let description: String = error.errorText
    let name: String = String(description.prefix { $0 != " " })
    number = StandardErrorCode.allCases.first { $0.name == name }?.rawValue
    text = (number.map { "\($0) " } ?? "") + description
  }

  /// Whether a correct node returns this error: the key does not exist, or the precondition of a cas failed.
  func isExpected(for request: String) -> Bool {
    code == .keyDoesNotExist && ["read", "cas"].contains(request)
      || code == .preconditionFailed && request == "cas"
  }
}
