import FastJSON
import MKPlatform

// | EDN | JSON |
// |---|---|
// | `nil`, `true`, `false`, numbers, strings | the same |
// | `##Inf`, `##-Inf` | `1e999`, `-1e999` |
// | `:send`, a symbol, `##NaN` | a string |
// | `[1 2]`, `(1 2)`, `#{1 2}` | an array |
// | `{:a 1, 4 2}` | an object; numbers instead of names stand in quotes |
// | `#some.Record{…}` | what follows the tag |

extension EDNScanner {
  /// An open list or map.
  private struct Container {
    let end: UInt8
    let isMap: Bool
    /// Whether a map's next token is a name rather than a value.
    var expectsName: Bool
  }

  /// Reads the next value and writes it as JSON.
  ///
  /// - Throws: `DataError`, in which case part of the value may already have been written.
  package mutating func convertValue(to json: inout JSONEmitter) throws(DataError) {
    var open: [Container] = []
    repeat {
      var byte = try next()
      if let last = open.last {
        if byte == last.end {
          position += 1
          guard !last.isMap || last.expectsName else { throw .malformed }
          if last.isMap { json.endObject() } else { json.endArray() }
          open.removeLast()
          continue
        }
        if last.isMap {
          open[open.count - 1].expectsName.toggle()
          if last.expectsName {
            try convertName(byte, to: &json)
            continue
          }
        }
      }
      var isSet = false
      while byte == UInt8(ascii: "#"), !isAtSymbolicValue {
        isSet = try skipTag()
        byte = try next()
      }
      switch byte {
      case UInt8(ascii: "{"): try begin("}", isMap: !isSet, &open, &json)
      case UInt8(ascii: "["): try begin("]", isMap: false, &open, &json)
      case UInt8(ascii: "("): try begin(")", isMap: false, &open, &json)
      default: try convertScalar(byte, to: &json)
      }
    } while !open.isEmpty
  }

  private mutating func begin(
    _ end: Unicode.Scalar, isMap: Bool, _ open: inout [Container], _ json: inout JSONEmitter
  ) throws(DataError) {
    guard open.count < DataLimits.depthMax else { throw .tooDeep }
    position += 1
    open.append(Container(end: UInt8(ascii: end), isMap: isMap, expectsName: isMap))
    if isMap { json.beginObject() } else { json.beginArray() }
  }

  private mutating func convertName(_ first: UInt8, to json: inout JSONEmitter) throws(DataError) {
    if first == UInt8(ascii: "\"") {
      let string = try skipString()
      json.name(utf8: unescaped(string.contents).bytes)
    } else if first == UInt8(ascii: "#") {
      // A tagged value or a set cannot be a JSON member name.
      throw .malformed
    } else {
      let name = try token()
      json.name(utf8: bytes.extracting(first == UInt8(ascii: ":") ? name.dropFirst() : name))
    }
  }

  private mutating func convertScalar(
    _ first: UInt8, to json: inout JSONEmitter
  ) throws(DataError) {
    if first == UInt8(ascii: "\"") {
      let string = try skipString()
      if string.hasEscapes {
        json.string(utf8: unescaped(string.contents).bytes)
      } else {
        json.string(utf8: bytes.extracting(string.contents))
      }
      return
    }
    let token = try token()
    let text = bytes.extracting(token)
    switch first {
    case UInt8(ascii: "0")...UInt8(ascii: "9"): try convertNumber(text, to: &json)
    case UInt8(ascii: "-") where text.byteCount > 1: try convertNumber(text, to: &json)
    case UInt8(ascii: "#") where text.byte(at: text.byteCount - 1) == UInt8(ascii: "f"):
      // Only a number that overflows a double gives a node's JSON an infinite value.
      let number: [UInt8] = Array((text.byte(at: 2) == UInt8(ascii: "-") ? "-1e999" : "1e999").utf8)
      json.raw(number.bytes)
    case UInt8(ascii: ":"): json.string(utf8: text.extracting(1...))
    case UInt8(ascii: "n") where text.isEqual(to: Self.null.bytes): json.null()
    case UInt8(ascii: "t") where text.isEqual(to: Self.true.bytes): json.boolean(true)
    case UInt8(ascii: "f") where text.isEqual(to: Self.false.bytes): json.boolean(false)
    default: json.string(utf8: text)
    }
  }

  private static let null = Array("nil".utf8)
  private static let `true` = Array("true".utf8)
  private static let `false` = Array("false".utf8)

  /// Writes a number verbatim, without the `N` suffix of a big integer.
  private func convertNumber(_ text: RawSpan, to json: inout JSONEmitter) throws(DataError) {
    let isLarge = text.byte(at: text.byteCount - 1) == UInt8(ascii: "N")
    let digits = isLarge ? text.extracting(droppingLast: 1) : text
    var scanner = JSONScanner(digits)
    do {
      _ = try scanner.value()
      try scanner.end()
    } catch {
      throw .malformed
    }
    json.raw(digits)
  }

  /// Unescapes a string; except for `n`, `t`, `r`, `f` and `b`, an escaped character represents itself.
  private func unescaped(_ contents: Range<Int>) -> [UInt8] {
    let text = bytes.extracting(contents).copy
    var unescaped: [UInt8] = []
    unescaped.reserveCapacity(text.count)
    var isEscaped = false
    for byte in text {
      if !isEscaped, byte == UInt8(ascii: "\\") {
        isEscaped = true
        continue
      }
      unescaped.append(isEscaped ? Self.character(escapedAs: byte) : byte)
      isEscaped = false
    }
    return unescaped
  }

  private static func character(escapedAs letter: UInt8) -> UInt8 {
    switch letter {
    case UInt8(ascii: "n"): 0x0A
    case UInt8(ascii: "t"): 0x09
    case UInt8(ascii: "r"): 0x0D
    case UInt8(ascii: "f"): 0x0C
    case UInt8(ascii: "b"): 0x08
    default: letter
    }
  }
}
