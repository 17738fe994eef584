/// Escapes untrusted text for a terminal, so that it cannot move the cursor, change colours,
/// reverse the text direction or be invisible.
///
/// Control characters, line and paragraph separators and the format characters of Unicode's
/// category Cf become escapes such as `\n`, `\u001b` and `\u202e`. Bytes that are not valid UTF-8
/// become `\xff`. Backslashes are unchanged, since most text from a node is JSON, which has its own
/// escapes.
package enum PrintableText {
  /// Returns the printable form of some bytes.
  ///
  /// Input longer than `byteCountMax` is truncated at a character boundary, and the result ends
  /// with the number of omitted bytes.
  package static func of(_ bytes: some Collection<UInt8>, byteCountMax: Int = .max) -> String {
    var text = ""
    let shownCount =
      bytes.count <= byteCountMax ? bytes.count : characterBoundary(bytes, byteCountMax)
    var rest = bytes.prefix(shownCount)
    while !rest.isEmpty {
      var decoder = UTF8()
      var iterator = rest.makeIterator()
      guard case .scalarValue(let scalar) = decoder.decode(&iterator) else {
        text += escape("x", UInt32(rest[rest.startIndex]), digits: 2)
        rest = rest.dropFirst()
        continue
      }
      append(scalar, to: &text)
      rest = rest.dropFirst(UTF8.width(scalar))
    }
    let omitted = bytes.count - shownCount
    return omitted == 0 ? text : text + "… (\(omitted) \(omitted == 1 ? "byte" : "bytes") more)"
  }

  /// Returns the printable form of borrowed bytes, cut after `byteCountMax` of them.
  package static func of(_ bytes: RawSpan, byteCountMax: Int = .max) -> String {
    // SAFETY: the buffer is not used after the span, which is alive.
    unsafe bytes.withUnsafeBytes { unsafe of($0, byteCountMax: byteCountMax) }
  }

  /// Returns the printable form of a string, cut after `byteCountMax` bytes.
  package static func of(_ text: String, byteCountMax: Int = .max) -> String {
    of(text.utf8, byteCountMax: byteCountMax)
  }

  /// Returns a text of several lines with everything escaped except its line feeds.
  package static func ofLines(_ text: String) -> String {
    text.utf8.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
      .map { of($0) }.joined(separator: "\n")
  }

  /// Returns whether a character must be escaped.
  package static func isEscaped(_ scalar: Unicode.Scalar) -> Bool {
    switch scalar.properties.generalCategory {
    case .control, .format, .lineSeparator, .paragraphSeparator: true
    default: false
    }
  }

  private static func append(_ scalar: Unicode.Scalar, to text: inout String) {
    switch scalar {
    case "\n": text += "\\n"
    case "\r": text += "\\r"
    case "\t": text += "\\t"
    case _ where isEscaped(scalar):
      text += escape("u", scalar.value, digits: scalar.value > 0xFFFF ? 8 : 4)
    default: text.unicodeScalars.append(scalar)
    }
  }

  private static func escape(_ letter: String, _ value: UInt32, digits: Int) -> String {
    let hexadecimal = String(value, radix: 16)
    return "\\" + letter + String(repeating: "0", count: digits - hexadecimal.count) + hexadecimal
  }

  /// Returns `count`, reduced by up to three bytes so that it falls on a character boundary.
  private static func characterBoundary(_ bytes: some Collection<UInt8>, _ count: Int) -> Int {
    var end = count
    while end > 0, count - end < 4,
      bytes[bytes.index(bytes.startIndex, offsetBy: end)] & 0b1100_0000 == 0b1000_0000
    {
      end -= 1
    }
    return count - end < 4 ? end : count
  }
}
