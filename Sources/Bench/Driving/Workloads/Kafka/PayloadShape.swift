/// The form of a send's payload.
///
/// Value n of a key is always rendered as the same bytes, so a polled record identifies its send, and any
/// corruption is detected.
///
/// - `int`: n
/// - `string`: `"n "` and text with escapes, two-, three- and four-byte characters
/// - `json`: `{"n":n,…,"text":"…"}` with every kind of JSON value
/// - `mixed`: the three in turn
package enum PayloadShape: String, CaseIterable, Equatable, Sendable {
  case integer = "int"
  case string
  case json
  case mixed

  /// The tokens of the padding, chosen to expose bugs in a node's string handling.
  ///
  /// Each is valid on its own.
  private static let tokens: [StaticString] = [
    "a", "stress ", "\\\"", "é", "\\\\", "kafka", "€", "\\n", "\\u0000", "😀", "/", "\\ud83d\\ude00",
  ]

  /// Appends the payload of a value; a string or an object is padded to at least `byteCount` bytes.
  func append(value: Int, byteCount: Int, to buffer: inout ByteBuffer) {
    switch resolved(for: value) {
    case .string:
      let start = buffer.count
      buffer.append("\"")
      buffer.append(decimal: value)
      buffer.append(" ")
      Self.fill(from: value, until: start + byteCount - 1, &buffer)
      buffer.append("\"")
    case .json:
      let start = buffer.count
      buffer.append("{\"n\":")
      buffer.append(decimal: value)
      buffer.append(",\"of\":[1.5,-0.25,null,true,{\"\":[]}],\"text\":\"")
      Self.fill(from: value, until: start + byteCount - 2, &buffer)
      buffer.append("\"}")
    case .integer, .mixed:
      buffer.append(decimal: value)
    }
  }

  /// The concrete shape of a value, which resolves `mixed`.
  func resolved(for value: Int) -> PayloadShape {
    guard self == .mixed else { return self }
    return switch value % 3 {
    case 0: .integer
    case 1: .string
    default: .json
    }
  }

  private static func fill(from value: Int, until end: Int, _ buffer: inout ByteBuffer) {
    var index = value
    while buffer.count < end {
      buffer.append(tokens[index % tokens.count])
      index += 1
    }
  }
}
