// Reading a whole text without an index. Each gives nil if the text is invalid or of another type.

import FastJSON

extension TextBytes {
  var string: String? {
    whole { (scanner) throws(JSONError) in text(of: try scanner.string()) }
  }

  /// An integer that is written without a fraction and an exponent.
  var integer: Int? {
    whole { (scanner) throws(JSONError) in try scanner.integer(as: Int.self) }
  }

  /// An array of arrays of any values.
  var rows: [[RawJSON]]? {
    // A container takes two bytes, so what is as short as this is not too deep.
    guard bytes.count <= 2 * FastJSONDecoder.maximumDepth else { return nil }
    return whole { (scanner) throws(JSONError) in
      try Self.array(&scanner) { (scanner) throws(JSONError) in
        try Self.array(&scanner) { (scanner) throws(JSONError) in
          RawJSON(checked: copy(of: try scanner.value()))
        }
      }
    }
  }

  private func whole<Value>(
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
      // Most are short: room for four at once saves them from growing.
      if elements.isEmpty { elements.reserveCapacity(4) }
      elements.append(try element(&scanner))
    }
    return elements
  }
}
