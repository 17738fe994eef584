import FastJSON
import MKLinePipeline

/// Validates the payload of a send for the fast paths: any JSON value that lies within one line.
enum PayloadParser {
  /// A payload is nested in the body, which is nested in the message.
  private static var depth: Int { 2 }

  /// Skips the value at the matcher's position; returns nil if there is no valid value.
  @inline(__always)
  static func parse(_ matcher: inout JSONMatcher) -> JSONSlice? {
    let start: Int = matcher.position
    if matcher.plainInteger() != nil, !matcher.isAtFractionOrExponent {
      return JSONSlice(start: start, end: matcher.position)
    }
    guard let slice = parse(matcher.bytes, from: start) else { return nil }
    matcher.move(to: slice.end)
    return slice
  }

  /// Returns the value that begins at `start`, or nil if no valid value begins there and ends in the line.
  ///
  /// JSON allows line feeds between tokens, but here they end the line. So the scanner is given only the
  /// current line, unless the value is a string, which cannot contain a line feed.
  @inline(never)
  static func parse(_ text: RawSpan, from start: Int) -> JSONSlice? {
    if JSONMatcher(text, from: start).isNext("\"") {
      var scanner: JSONScanner = JSONScanner(text, from: start, depth: depth)
      guard let string = try? scanner.string() else { return nil }
      return JSONSlice(start: start, end: string.slice.end + 1)
    }
    guard let end = LineFeed.firstPosition(in: text, from: start) else { return nil }
    var scanner: JSONScanner = JSONScanner(text.extracting(0..<end), from: start, depth: depth)
    guard let slice = try? scanner.value(), slice.start == start else { return nil }
    return slice
  }
}

extension JSONMatcher {
  /// Whether the integer just read continues with a fraction or an exponent.
  @inline(__always)
  fileprivate var isAtFractionOrExponent: Bool { isNext(".") || isNext("e") || isNext("E") }
}
