import FastJSON
import Platform

/// One step into a JSON value.
package enum JSONStep: Equatable {
  /// To the value of a member of an object; of equal names the last one counts.
  case member(String)
  /// To an element of an array, counted from 0.
  case element(Int)
  /// To the first element of an array that is this integer.
  case integer(Int64)
}

extension JSONStep {
  /// The bytes of the value to which some steps lead, or nil if there is none.
  package static func find(_ path: [JSONStep], in line: [UInt8]) -> Range<Int>? {
    guard let slice = try? follow(path, in: line) else { return nil }
    return slice.start..<slice.end
  }

  private static func follow(_ path: [JSONStep], in line: [UInt8]) throws(JSONError) -> JSONSlice? {
    var value = JSONSlice(start: 0, end: line.count)
    for step in path {
      let next =
        switch step {
        case .member(let name): try member(name, of: value, in: line)
        case .element(let ordinal): try element(ordinal, of: value, in: line)
        case .integer(let integer): try element(equalTo: integer, of: value, in: line)
        }
      guard let next else { return nil }
      value = next
    }
    return value
  }

  /// The value of a member of an object; of equal names the last one counts.
  private static func member(
    _ name: String, of object: JSONSlice, in line: [UInt8]
  ) throws(JSONError) -> JSONSlice? {
    var scanner = JSONScanner(line.bytes, from: object.start)
    var value: JSONSlice?
    try scanner.beginObject()
    while let found = try scanner.nextName() {
      let isIt = scanner.text(of: found) == name
      let candidate = try scanner.value()
      if isIt { value = candidate }
    }
    return value
  }

  private static func element(
    _ ordinal: Int, of array: JSONSlice, in line: [UInt8]
  ) throws(JSONError) -> JSONSlice? {
    var scanner = JSONScanner(line.bytes, from: array.start)
    try scanner.beginArray()
    for _ in 0..<ordinal {
      guard try scanner.nextElement() else { return nil }
      try scanner.skipValue()
    }
    return try scanner.nextElement() ? scanner.value() : nil
  }

  private static func element(
    equalTo integer: Int64, of array: JSONSlice, in line: [UInt8]
  ) throws(JSONError) -> JSONSlice? {
    let digits = Array(String(integer).utf8)
    var scanner = JSONScanner(line.bytes, from: array.start)
    try scanner.beginArray()
    while try scanner.nextElement() {
      let candidate = try scanner.value()
      if line[candidate.start..<candidate.end].elementsEqual(digits) { return candidate }
    }
    return nil
  }
}
