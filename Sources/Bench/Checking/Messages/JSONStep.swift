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
  /// The byte range of the value at `path`, or `nil` if there is none.
  package static func find(_ path: [JSONStep], in line: [UInt8]) -> Range<Int>? {
    var value = JSONSlice(start: 0, end: line.count)
    for step in path {
      guard let next = try? step.follow(from: value.start, in: line) else { return nil }
      value = next
    }
    return value.start..<value.end
  }

  /// Takes this step into the object or array that begins at `start`.
  private func follow(from start: Int, in line: [UInt8]) throws(JSONError) -> JSONSlice? {
    var scanner = JSONScanner(line.bytes, from: start)
    switch self {
    case .member(let name):
      var last: JSONSlice?
      try scanner.beginObject()
      while let found = try scanner.nextName() {
        let value = try scanner.value()
        if scanner.text(of: found) == name { last = value }
      }
      return last
    case .element(let index):
      try scanner.beginArray()
      for _ in 0..<index {
        guard try scanner.nextElement() else { return nil }
        try scanner.skipValue()
      }
      return try scanner.nextElement() ? scanner.value() : nil
    case .integer(let integer):
      let digits = Array(String(integer).utf8)
      try scanner.beginArray()
      while try scanner.nextElement() {
        let value = try scanner.value()
        if line[value.start..<value.end].elementsEqual(digits) { return value }
      }
      return nil
    }
  }
}
