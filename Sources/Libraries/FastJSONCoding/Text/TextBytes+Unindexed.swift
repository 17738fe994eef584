// Fast paths that read a whole document without an index. Each returns nil if it is invalid or of another
// type.

import FastJSON

extension TextBytes {
  var string: String? {
    readDocument { (scanner) throws(JSONError) in text(of: try scanner.string()) }
  }

  /// An integer that is written without a fraction and an exponent.
  var integer: Int? {
    readDocument { (scanner) throws(JSONError) in try scanner.integer(as: Int.self) }
  }

  /// An array of arrays of any values.
  var rows: [[RawJSON]]? {
    // Each level of nesting takes two bytes, so a document this short cannot exceed the depth limit.
    guard count <= 2 * FastJSONDecoder.maximumDepth else { return nil }
    return readDocument { (scanner) throws(JSONError) in
      try Self.array(&scanner) { (scanner) throws(JSONError) in
        try Self.array(&scanner) { (scanner) throws(JSONError) in
          RawJSON(checked: copy(of: try scanner.value()))
        }
      }
    }
  }

  private func readDocument<Value>(
    _ read: (inout JSONScanner) throws(JSONError) -> Value
  ) -> Value? {
    var scanner = JSONScanner(span)
    guard let value = try? read(&scanner), (try? scanner.end()) != nil else { return nil }
    return value
  }

  private static func array<Element>(
    _ scanner: inout JSONScanner,
    _ element: (inout JSONScanner) throws(JSONError) -> Element
  ) throws(JSONError) -> [Element] {
    var elements: [Element] = []
    try scanner.beginArray()
    while try scanner.nextElement() {
      // Most arrays are short, so reserving four elements avoids reallocation.
      if elements.isEmpty { elements.reserveCapacity(4) }
      elements.append(try element(&scanner))
    }
    return elements
  }
}
