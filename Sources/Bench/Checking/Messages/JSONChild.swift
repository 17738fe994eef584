import FastJSON
import Platform

/// A member of a JSON object or an element of an array, by its position in a line.
struct JSONChild {
  /// The name of a member; `nil` for an element.
  let name: String?
  /// The bytes of its value.
  let range: Range<Int>

  /// The members or elements of the value at `range`; empty if it has none, or is not valid JSON.
  static func all(of range: Range<Int>, in line: [UInt8]) -> [JSONChild] {
    guard let first: UInt8 = line[range].first else { return [] }
    var children: [JSONChild] = []
    var scanner: JSONScanner = JSONScanner(line.bytes, from: range.lowerBound)
    do {
      if first == UInt8(ascii: "[") {
        try scanner.beginArray()
        while try scanner.nextElement() {
          let value: JSONSlice = try scanner.value()
          children.append(JSONChild(name: nil, range: value.start..<value.end))
        }
      } else if first == UInt8(ascii: "{") {
        try scanner.beginObject()
        while let name = try scanner.nextName() {
          let value: JSONSlice = try scanner.value()
          children.append(JSONChild(name: scanner.text(of: name), range: value.start..<value.end))
        }
      }
    } catch {
      return []
    }
    return children
  }
}
