import FastJSON

/// A string of arbitrary bytes is scanned and decoded as by the naive twin.
///
/// The input is what follows the opening quote; the quotes that end strings come from the fuzzer.
enum FuzzStrings: FuzzTarget {
  static func check(_ text: RawSpan) -> String? {
    let bytes = [0x22] + text.withUnsafeBytes { Array($0) }
    var reader = NaiveReader(text: bytes)
    let decoded: [UInt8]
    do {
      decoded = try reader.string()
    } catch {
      return refusal(of: bytes, expected: error)
    }
    do {
      var scanner = JSONScanner(bytes.span.bytes)
      let string = try scanner.string()
      guard scanner.position == reader.offset else {
        return "the string ends at \(scanner.position), not \(reader.offset)"
      }
      guard string.slice == JSONSlice(start: 1, end: reader.offset - 1) else {
        return "the slice is \(string.slice)"
      }
      let contents = bytes[1..<reader.offset - 1]
      guard string.hasEscapes == contents.contains(0x5C) else { return "hasEscapes is wrong" }
      var output: [UInt8] = []
      scanner.decode(string, into: &output)
      guard output == decoded else { return "decoded \(output), not \(decoded)" }
      guard Array(scanner.text(of: string).utf8) == replacingHalves(of: decoded) else {
        return "the text is \(scanner.text(of: string))"
      }
      return try inOnePass(bytes, decoded: decoded) ?? plainString(of: bytes, string: string)
    } catch {
      return "refused: \(error)"
    }
  }
}

/// The pass that checks and decodes at once gives the same result, given enough bytes before and after the string.
private func inOnePass(_ bytes: [UInt8], decoded: [UInt8]) throws(JSONError) -> String? {
  let text = [0x20, 0x20] + bytes + [UInt8](repeating: 0x20, count: 128)
  var memory = [UInt8](repeating: 0, count: text.count + 100)
  var scanner = JSONScanner(text.span.bytes, from: 2)
  let string = try scanner.string(decodedIn: &memory).withUnsafeBytes { Array($0) }
  return string == decoded ? nil : "decoded \(string) in one pass, not \(decoded)"
}

/// Both must refuse with the same error; so must the matcher.
private func refusal(of bytes: [UInt8], expected: JSONError) -> String? {
  do {
    var scanner = JSONScanner(bytes.span.bytes)
    let string = try scanner.string()
    return "accepted \(string), not refused with \(expected)"
  } catch {
    guard error == expected else { return "refused with \(error), not \(expected)" }
  }
  var guessing = JSONMatcher(bytes.span.bytes, from: 1)
  return guessing.plainString() == nil ? nil : "guessed as a plain string"
}

/// The matcher accepts exactly the strings that are ASCII without escapes.
private func plainString(of bytes: [UInt8], string: JSONString) -> String? {
  var guessing = JSONMatcher(bytes.span.bytes, from: 1)
  let contents = bytes[string.slice.start..<string.slice.end]
  let isPlain = contents.allSatisfy { $0 < 0x80 && $0 != 0x5C }
  return guessing.plainString() == (isPlain ? string.slice : nil) ? nil : "guessed wrongly"
}

/// Replaces each unpaired surrogate, ED A0 80 to ED BF BF, with U+FFFD.
private func replacingHalves(of decoded: [UInt8]) -> [UInt8] {
  var replaced: [UInt8] = []
  var rest = decoded[...]
  while let first = rest.first {
    if first == 0xED, rest.dropFirst().first.map({ $0 >= 0xA0 }) == true {
      replaced += [0xEF, 0xBF, 0xBD]
      rest = rest.dropFirst(3)
    } else {
      replaced.append(rest.removeFirst())
    }
  }
  return replaced
}
