import FastJSON

/// A string of arbitrary bytes is scanned and decoded as by the naive twin.
///
/// The input is what follows the opening quote; the quotes that end strings come from the fuzzer.
enum FuzzStrings: FuzzTarget {
  static func check(_ text: RawSpan) -> String? {
    let bytes = [0x22] + text.withUnsafeBytes { Array($0) }
    return withExactCopy(of: bytes) { check($0, bytes) }
  }

  private static func check(_ text: RawSpan, _ bytes: [UInt8]) -> String? {
    var reader = NaiveReader(text: bytes)
    let decoded: [UInt8]
    do {
      decoded = try reader.string()
    } catch {
      return refusal(of: text, expected: error)
    }
    do {
      var scanner = JSONScanner(text)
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
      return try inOnePass(bytes, decoded: decoded) ?? plainString(of: text, bytes, string: string)
        ?? plainMember(of: text, bytes)
    } catch {
      return "refused: \(error)"
    }
  }
}

/// The pass that checks and decodes at once gives the same result, also at each of its bounds.
///
/// It needs two bytes before the string, 128 after it, and enough memory. Otherwise it falls back to two passes.
private func inOnePass(_ bytes: [UInt8], decoded: [UInt8]) throws(JSONError) -> String? {
  let cases = [(2, 128, bytes.count + 256), (1, 128, 0), (2, 0, 0), (2, 128, 0)]
  for (before, after, memoryByteCount) in cases {
    let padded = repeatElement(0x20, count: before) + bytes + repeatElement(0x20, count: after)
    let string = try withExactCopy(of: padded) { text throws(JSONError) in
      var memory = [UInt8](repeating: 0, count: memoryByteCount)
      var scanner = JSONScanner(text, from: before)
      return try scanner.string(decodedIn: &memory).withUnsafeBytes { Array($0) }
    }
    guard string == decoded else { return "decoded \(string) in one pass, not \(decoded)" }
  }
  return nil
}

/// Both must refuse with the same error; so must the matcher.
private func refusal(of text: RawSpan, expected: JSONError) -> String? {
  do {
    var scanner = JSONScanner(text)
    let string = try scanner.string()
    return "accepted \(string), not refused with \(expected)"
  } catch {
    guard error == expected else { return "refused with \(error), not \(expected)" }
  }
  var guessing = JSONMatcher(text, from: 1)
  return guessing.plainString() == nil ? nil : "guessed as a plain string"
}

/// The matcher accepts exactly the strings that are ASCII without escapes.
private func plainString(of text: RawSpan, _ bytes: [UInt8], string: JSONString) -> String? {
  var guessing = JSONMatcher(text, from: 1)
  let contents = bytes[string.slice.start..<string.slice.end]
  let isPlain = contents.allSatisfy { $0 < 0x80 && $0 != 0x5C }
  return guessing.plainString() == (isPlain ? string.slice : nil) ? nil : "guessed wrongly"
}

/// A member that begins with the string is matched alike near the end of the input and far from it.
private func plainMember(of text: RawSpan, _ bytes: [UInt8]) -> String? {
  func match(_ text: RawSpan) -> [Int64?] {
    var plain = JSONMatcher(text, from: 1)
    var spaced = JSONMatcher(text, from: 1)
    let values = [plain.plainMember()?.value, spaced.plainMemberWithSpaces()?.value]
    return values + [Int64(plain.position), Int64(spaced.position)]
  }
  let (near, far) = (match(text), withExactCopy(of: bytes + repeatElement(0, count: 32), match))
  return near == far ? nil : "the member is \(near) near the end, and \(far) far from it"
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
