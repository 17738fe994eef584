import FastJSON
import LinePipeline

/// Reads payloads that are more than a plain integer: any value that lies in one line.
struct PayloadReader {
  /// A payload stands in the body, which stands in the message.
  private static let depth = 2

  private var shapes = KnownShapes(depth: depth)

  /// Reads any value that lies in this line.
  @inline(__always)
  mutating func value(_ guess: inout JSONGuess) -> JSONSlice? {
    let start = guess.position
    if guess.plainInteger() != nil, !guess.isNumberGoingOn {
      return JSONSlice(start: start, end: guess.position)
    }
    guard let slice = value(in: guess.bytes, from: start) else { return nil }
    guess.move(to: slice.end)
    return slice
  }

  /// Reads the value that begins at `start`.
  ///
  /// Between its tokens a value may hold line feeds as whitespace; in a stream of lines such a value
  /// is two lines. So a value of many tokens is read by a scanner that sees this line only. Within a
  /// string there are no line feeds, and none is in what is known of a value's shape.
  ///
  /// - Returns: nil if no valid value begins there and ends in the line.
  @inline(never)
  mutating func value(in text: RawSpan, from start: Int) -> JSONSlice? {
    if JSONGuess(text, from: start).isNext("\"") {
      var scanner = JSONScanner(text, from: start, depth: Self.depth)
      guard let string = try? scanner.string() else { return nil }
      return JSONSlice(start: start, end: string.slice.end + 1)
    }
    if let end = shapes.endOfValue(in: text, from: start) {
      return JSONSlice(start: start, end: end)
    }
    guard let end = LineFeed.firstPosition(in: text, from: start) else { return nil }
    var guess = JSONGuess(text.extracting(0..<end), from: start, depth: Self.depth)
    guard let slice = guess.value(), slice.start == start else { return nil }
    shapes.learn(slice, of: text)
    return slice
  }
}

extension JSONGuess {
  /// Whether what was read as an integer is the beginning of a number with a fraction or an exponent.
  @inline(__always)
  fileprivate var isNumberGoingOn: Bool { isNext(".") || isNext("e") || isNext("E") }
}
