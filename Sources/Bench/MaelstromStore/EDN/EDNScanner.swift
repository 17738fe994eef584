import MKPlatform

// EDN is Clojure's data notation. The subset that Maelstrom writes has the values of JSON, plus keywords
// (`:send`), symbols, sets (`#{1 2}`), lists (`(1 2)`) and tags (`#jepsen.history.Op{…}`).
// `EDNScanner+JSON.swift` converts values to JSON, so that later stages handle only one format.
//
// Source: https://github.com/edn-format/edn

/// Scans EDN text, and iterates over the members of a map.
///
///     var scanner = EDNScanner(line)
///     try scanner.beginMap()
///     while let name = try scanner.nextName() {
///       let value = try scanner.skipValue()
///     }
package struct EDNScanner: ~Copyable, ~Escapable {
  let bytes: RawSpan
  package var position = 0

  @_lifetime(copy bytes)
  package init(_ bytes: RawSpan) {
    self.bytes = bytes
  }

  // MARK: Maps

  /// Enters the map that comes next, after its tag if it has one.
  package mutating func beginMap() throws(DataError) {
    if try next() == UInt8(ascii: "#") { try skipTag() }
    guard try next() == UInt8(ascii: "{") else { throw .malformed }
    position += 1
  }

  /// The name of the next member, without the colon of a keyword; `nil` at the end of the map.
  ///
  /// The member's value comes next.
  package mutating func nextName() throws(DataError) -> Range<Int>? {
    let first = try next()
    if first == UInt8(ascii: "}") {
      position += 1
      return nil
    }
    let name = try skipValue()
    return first == UInt8(ascii: ":") ? name.lowerBound + 1..<name.upperBound : name
  }

  /// Skips a value without validating more than is needed to find its end.
  ///
  /// - Returns: the byte range of the value.
  @discardableResult
  package mutating func skipValue() throws(DataError) -> Range<Int> {
    _ = try next()
    let start = position
    var depth = 0
    while true {
      switch try next() {
      case UInt8(ascii: "#") where !isAtSymbolicValue:
        // The value itself follows.
        try skipTag()
        continue
      case UInt8(ascii: "\""): _ = try skipString()
      case UInt8(ascii: "{"), UInt8(ascii: "["), UInt8(ascii: "("):
        depth += 1
        position += 1
      case UInt8(ascii: "}"), UInt8(ascii: "]"), UInt8(ascii: ")"):
        guard depth > 0 else { throw .malformed }
        depth -= 1
        position += 1
      default: _ = try token()
      }
      if depth == 0 { return start..<position }
    }
  }

  // MARK: Tokens

  /// Skips white space and commas, and returns the first byte of the next token.
  mutating func next() throws(DataError) -> UInt8 {
    while position < bytes.byteCount {
      let byte = bytes.byte(at: position)
      guard Self.isSpace(byte) else { return byte }
      position += 1
    }
    throw .ended
  }

  /// Whether `##Inf`, `##-Inf` or `##NaN` comes next, which begins like a tag.
  var isAtSymbolicValue: Bool {
    position + 1 < bytes.byteCount && bytes.byte(at: position) == UInt8(ascii: "#")
      && bytes.byte(at: position + 1) == UInt8(ascii: "#")
  }

  /// Skips a string.
  ///
  /// - Returns: the range between its quotes, and whether it contains escapes.
  mutating func skipString() throws(DataError) -> (contents: Range<Int>, hasEscapes: Bool) {
    let start = position + 1
    var hasEscapes = false
    position = start
    while position < bytes.byteCount {
      switch bytes.byte(at: position) {
      case UInt8(ascii: "\""):
        position += 1
        return (start..<position - 1, hasEscapes)
      case UInt8(ascii: "\\"):
        hasEscapes = true
        position += 2
      default: position += 1
      }
    }
    throw .ended
  }

  /// Skips `#` and the tag after it, or only the `#` of a set.
  ///
  /// - Returns: whether a set follows.
  @discardableResult
  mutating func skipTag() throws(DataError) -> Bool {
    position += 1
    guard position < bytes.byteCount else { throw .ended }
    let isSet = bytes.byte(at: position) == UInt8(ascii: "{")
    if !isSet { _ = try token() }
    return isSet
  }

  /// Skips a number, a keyword, or a symbol.
  mutating func token() throws(DataError) -> Range<Int> {
    let start = position
    while position < bytes.byteCount, !Self.isDelimiter(bytes.byte(at: position)) { position += 1 }
    guard position > start else { throw .malformed }
    return start..<position
  }

  private static func isSpace(_ byte: UInt8) -> Bool {
    byte == 0x20 || byte == UInt8(ascii: ",") || (0x09...0x0D).contains(byte)
  }

  private static func isDelimiter(_ byte: UInt8) -> Bool {
    switch byte {
    case UInt8(ascii: "("), UInt8(ascii: ")"), UInt8(ascii: "["), UInt8(ascii: "]"),
      UInt8(ascii: "{"), UInt8(ascii: "}"), UInt8(ascii: "\""), UInt8(ascii: ";"):
      true
    default: isSpace(byte)
    }
  }
}
