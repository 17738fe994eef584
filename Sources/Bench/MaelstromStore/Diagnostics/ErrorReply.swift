import Explaining
import Checking
import Platform

/// An error reply from a node.
struct ErrorReply {
  /// The error's code, name and text: `11 temporarily-unavailable "not now"`.
  let text: String
  private let code: Int64?

  /// Parses a line; `nil` if it is not an error reply.
  init?(_ line: [UInt8]) {
    func member(_ name: String) -> ArraySlice<UInt8>? {
      LineLocation.reply(.member(name)).find(in: line).map { line[$0] }
    }
    guard member("type")?.elementsEqual(#""error""#.utf8) ?? false else { return nil }
    let code = member("code").map { String(decoding: $0, as: UTF8.self) } ?? "no code"
    self.code = Int64(code)
    let name = self.code.flatMap(ErrorName.of).map { " \($0)" } ?? ""
    let told = member("text").map { " " + PrintableText.of($0, byteCountMax: 120) } ?? ""
    text = "\(code)\(name)\(told)"
  }

  /// Reads the error of an operation, which has the name of its code.
  init(_ error: OperationError) {
    let description: String = error.errorText
    let name: String = String(description.prefix { $0 != " " })
    code = (0...30).first { ErrorName.of($0) == name }
    text = (code.map { "\($0) " } ?? "") + description
  }

  /// Whether a correct node returns this error: the key does not exist, or the precondition of a cas failed.
  func isUsual(for request: String) -> Bool {
    code == 20 && ["read", "cas"].contains(request) || code == 22 && request == "cas"
  }
}
