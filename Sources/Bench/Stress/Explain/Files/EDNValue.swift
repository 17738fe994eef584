import MKMaelstromStore
import MKPlatform

/// The text of one EDN value, which is parsed on demand.
struct EDNValue {
  let bytes: ArraySlice<UInt8>

  /// The text, without the colon of a keyword.
  var text: String { String(decoding: bytes.trimmingPrefix(":".utf8), as: UTF8.self) }

  /// Returns the members of a map, in order.
  func members() throws(DataError) -> [(name: String, value: EDNValue)] {
    var members: [(name: String, value: EDNValue)] = []
    var scanner: EDNScanner = EDNScanner(bytes.bytes)
    try scanner.beginMap()
    while let name: Range<Int> = try scanner.nextName() {
      members.append((part(name).text, part(try scanner.skipValue())))
    }
    return members
  }

  /// The value of a member; `nil` if this is not a map or has no such member.
  subscript(name: String) -> EDNValue? { try? members().last { $0.name == name }?.value }

  /// The elements of a vector; empty for any other value.
  var elements: [EDNValue] {
    guard bytes.first == UInt8(ascii: "[") else { return [] }
    var elements: [EDNValue] = []
    var scanner: EDNScanner = EDNScanner(bytes.bytes)
    scanner.position = 1
    while let element: Range<Int> = try? scanner.skipValue() { elements.append(part(element)) }
    return elements
  }

  private func part(_ range: Range<Int>) -> EDNValue {
    EDNValue(bytes: bytes.dropFirst(range.lowerBound).prefix(range.count))
  }
}
