import FastJSON
import Platform

// Nodes pass values on in formats of their own: `{"key":"log 5","to":[2,9]}`, `"5":[[0,2],[1,9]]`.
// All of them contain the value as it was sent, and a string that ends with the key.

/// What a request is about, as a message between nodes would name it.
package struct Subject: Equatable, Hashable, Sendable {
  /// The value as it was sent: JSON.
  package let value: [UInt8]
  /// The key's characters; `nil` if the request has none.
  package let key: [UInt8]?

  package init(value: [UInt8], key: [UInt8]?) {
    self.value = value
    self.key = key
  }

  /// The subject of a request in which one place is marked.
  init(_ line: [UInt8], _ marked: Range<Int>) {
    let path = [JSONStep.member("body"), .member("key")]
    let key = JSONStep.find(path, in: line).map { Array(line[$0]) }
    self.init(
      value: Array(line[marked]),
      key: key.map { $0.first == UInt8(ascii: "\"") ? Array($0.dropFirst().dropLast()) : $0 })
  }

  /// Where a line names the value, if it names the key before or after it.
  ///
  /// Prefers the first match after the key, and skips message ids. A match may still be an
  /// unrelated equal number, such as an offset: only knowledge of the node's format could rule that
  /// out.
  package func find(in line: [UInt8]) -> Range<Int>? {
    guard let key else { return Self.find(value, in: line[...]) }
    guard let found = Self.find(key, in: line[...], isName: true) else { return nil }
    return Self.find(value, in: line[found.upperBound...]) ?? Self.find(value, in: line[...])
  }

  /// The first occurrence of a text that is not part of a longer word or number.
  ///
  /// - Parameter isName: whether a string has to end after it.
  private static func find(
    _ text: [UInt8], in line: ArraySlice<UInt8>, isName: Bool = false
  ) -> Range<Int>? {
    guard let first = text.first else { return nil }
    var start = line.startIndex
    while let place = line[start...].firstIndex(of: first) {
      let end = place + text.count
      if end <= line.endIndex, line[place..<end].elementsEqual(text),
        place == line.startIndex || !isPartOfWord(line[place - 1]),
        isName
          ? end < line.endIndex && line[end] == UInt8(ascii: "\"")
          : (end == line.endIndex || !isPartOfWord(line[end])) && !isMessageNumber(line[..<place])
      {
        return place..<end
      }
      start = place + 1
    }
    return nil
  }

  /// Whether what follows is the value of a member that numbers messages.
  private static func isMessageNumber(_ before: ArraySlice<UInt8>) -> Bool {
    let name = before.reversed().drop { $0 == 0x20 || $0 == UInt8(ascii: ":") }.prefix(13)
    return ["\"id\"", "\"msg_id\"", "\"in_reply_to\""].contains {
      name.starts(with: $0.utf8.reversed())
    }
  }

  private static func isPartOfWord(_ byte: UInt8) -> Bool {
    switch byte {
    case 0x30...0x39, 0x41...0x5A, 0x61...0x7A, 0x80..., UInt8(ascii: "-"), UInt8(ascii: "."),
      UInt8(ascii: "_"):
      true
    default: false
    }
  }
}
