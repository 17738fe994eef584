import FastJSON

/// Compares the scanner with its naive twin, for every way of reading a document.
enum ScannerAgreement {
  /// Describes the first difference between the scanner and the naive twin, or returns nil if they
  /// agree.
  ///
  /// The scanner reads the document three times: value by value, as one slice, and by skipping it.
  /// Each must give the twin's verdict, including the kind and position of an error. The first must
  /// also give the twin's tree, with its decoded strings and byte ranges.
  static func disagreement(on text: RawSpan) -> String? {
    let bytes = text.withUnsafeBytes { Array($0) }
    let expected = Result { () throws(JSONError) in try NaiveJSON.read(bytes) }
    let range = expected.map(\.range)

    let walked = Result { () throws(JSONError) in try tree(of: text) }
    guard walked == expected else { return "walking gives \(walked), not \(expected)" }
    let sliced = Result { () throws(JSONError) in try slice(of: text) }
    guard sliced == range else { return "value() gives \(sliced), not \(range)" }
    let skipped = Result { () throws(JSONError) in try skip(text) }
    guard skipped == range.map(\.upperBound) else {
      return "skipValue() gives \(skipped), not \(range)"
    }
    return nil
  }

  /// Builds the tree of a document by calling `peek` and then the method for each kind of value.
  static func tree(of text: RawSpan) throws(JSONError) -> NaiveJSON {
    var scanner = JSONScanner(text)
    let tree = try tree(&scanner)
    try scanner.end()
    return tree
  }

  private static func slice(of text: RawSpan) throws(JSONError) -> Range<Int> {
    var scanner = JSONScanner(text)
    let slice = try scanner.value()
    try scanner.end()
    return slice.start..<slice.end
  }

  private static func skip(_ text: RawSpan) throws(JSONError) -> Int {
    var scanner = JSONScanner(text)
    try scanner.skipValue()
    let position = scanner.position
    try scanner.end()
    return position
  }

  private static func tree(_ scanner: inout JSONScanner) throws(JSONError) -> NaiveJSON {
    let kind = try scanner.peek()
    let start = scanner.position
    let content: NaiveJSON.Content
    switch kind {
    case .object: content = .object(try members(&scanner))
    case .array: content = .array(try elements(&scanner))
    case .string: content = .string(decoded(try scanner.string(), by: scanner))
    case .number:
      let slice = try scanner.value()
      content = .number(scanner.bytes.extracting(slice).withUnsafeBytes { Array($0) })
    case .boolean: content = .boolean(try literal { () throws(JSONError) in try scanner.boolean() })
    case .null:
      try literal { () throws(JSONError) in try scanner.null() }
      content = .null
    }
    return NaiveJSON(range: start..<scanner.position, content: content)
  }

  private static func members(
    _ scanner: inout JSONScanner
  ) throws(JSONError) -> [NaiveJSON.Member] {
    var members: [NaiveJSON.Member] = []
    try scanner.beginObject()
    while let name = try scanner.nextName() {
      let range = name.slice.start - 1..<name.slice.end + 1
      let name = decoded(name, by: scanner)
      members.append(NaiveJSON.Member(nameRange: range, name: name, value: try tree(&scanner)))
    }
    return members
  }

  private static func elements(_ scanner: inout JSONScanner) throws(JSONError) -> [NaiveJSON] {
    var elements: [NaiveJSON] = []
    try scanner.beginArray()
    while try scanner.nextElement() { elements.append(try tree(&scanner)) }
    return elements
  }

  private static func decoded(_ string: JSONString, by scanner: borrowing JSONScanner) -> [UInt8] {
    var bytes: [UInt8] = []
    scanner.decode(string, into: &bytes)
    return bytes
  }

  /// Converts the error for a misspelt literal.
  ///
  /// The scanner reports the kind of literal that was requested, whereas the twin reports only that
  /// it expected a value.
  private static func literal<Value>(
    _ read: () throws(JSONError) -> Value
  ) throws(JSONError) -> Value {
    do {
      return try read()
    } catch {
      let kinds: [JSONError.Kind] = [.expectedBoolean, .expectedNull]
      throw kinds.contains(error.kind) ? JSONError(.expectedValue, at: error.offset) : error
    }
  }
}
