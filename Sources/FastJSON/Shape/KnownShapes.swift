/// The shapes of values that were read before: a value of the same shape is compared with them, and only its
/// strings and numbers are scanned.
///
///     {"id":51,"tags":["a","b"],"user":{"name":"Zoe","n":350},"seen":true}
///     {"id":52,"tags":["c","d"],"user":{"name":"Ann","n":7},"seen":true}
///
/// These have the same shape: all but the contents of their strings and the digits of their numbers is the
/// same.
///
///     if let end = shapes.endOfValue(in: text, from: start) { … }
///     // Another shape: a scanner reads the value.
///     let value = try scanner.value()
///     shapes.learn(value, of: text)
///
/// ## Why is that a check of each byte?
///
/// What is compared stood in a valid value. The rest is read by the scanner, as strictly as ever: a string up
/// to and including its closing quote, a number up to the first byte that cannot belong to it. With another
/// string in place of a string, and another number in place of a number, a valid value stays valid
/// (RFC 8259 §2 to §7), and as deep as it was.
package struct KnownShapes: Sendable {
  private var pieces = KnownPieces<ShapeFollower>()
  private let depth: Int

  /// Shapes of values that stand within `depth` containers.
  ///
  /// - Precondition: `depth` is in `0...JSONScanner.maximumDepth`.
  package init(depth: Int = 0) {
    self.depth = depth
  }

  /// Where the value ends that begins at `start`, if it has a known shape.
  ///
  /// - Returns: nil if its shape is not known, or it is not valid.
  /// - Complexity: O(n) in its bytes.
  package mutating func endOfValue(in text: RawSpan, from start: Int) -> Int? {
    guard pieces.areWorthTrying else { return nil }
    var scanner = JSONScanner(text, from: start, depth: depth)
    // A local position stays in a register; the scanner's does not, since its address is passed on.
    var position = start
    var place = pieces.start
    while let follower = pieces.follower(
      at: &place, movingOver: &position, of: text, within: scanner.bounds)
    {
      switch follower {
      case .string:
        guard let end = scanner.endOfString(from: position) else { return nil }
        position = end
      case .number:
        guard let end = scanner.endOfNumber(from: position) else { return nil }
        position = end
      case .end:
        pieces.haveHelped()
        return position
      }
    }
    return nil
  }

  /// Remembers the shape of a value, if it is valid and learning is worth the time.
  package mutating func learn(_ value: JSONSlice, of text: RawSpan) {
    guard pieces.areWorthLearning else { return }
    var scanner = JSONScanner(text, from: value.start, depth: depth)
    guard (try? scanner.value()) == value else { return }
    pieces.learn(text, ShapeFollower.parts(of: value, of: text))
  }
}

/// What comes after a piece of a value.
private enum ShapeFollower: UInt8 {
  /// The contents of a string and the closing quote.
  case string
  case number
  /// Nothing: the value ends with the piece.
  case end

  /// Takes a valid value apart.
  static func parts(
    of value: JSONSlice, of text: RawSpan
  ) -> [(piece: JSONSlice, follower: ShapeFollower)] {
    var parts: [(piece: JSONSlice, follower: ShapeFollower)] = []
    var start = value.start
    var scanner = JSONScanner(text, from: value.start)
    while scanner.cursor < value.end {
      let place = scanner.cursor
      let byte = text.byteOrZero(at: place)
      if byte == ASCII.quote {
        scanner.cursor += 1
        _ = try? scanner.stringContents()
        let end = scanner.cursor
        // A name belongs to the piece.
        guard scanner.skipWhitespace() != ASCII.colon else { continue }
        parts.append((JSONSlice(start: start, end: place + 1), .string))
        start = end
      } else if JSONScanner.beginsNumber(byte) {
        try? scanner.skipNumber()
        parts.append((JSONSlice(start: start, end: place), .number))
        start = scanner.cursor
      } else {
        scanner.cursor += 1
      }
    }
    parts.append((JSONSlice(start: start, end: value.end), .end))
    return parts
  }
}

extension JSONScanner {
  /// Where the string ends whose contents begin at `start`, its closing quote included; nil if it is not
  /// valid.
  @inline(__always)
  fileprivate mutating func endOfString(from start: Int) -> Int? {
    cursor = start
    return (try? stringContents()) == nil ? nil : cursor
  }

  /// Where the number ends that begins at `start`; nil if none does.
  @inline(__always)
  fileprivate mutating func endOfNumber(from start: Int) -> Int? {
    guard Self.beginsNumber(bytes.byteOrZero(at: start)) else { return nil }
    if let end = bytes.endOfShortInteger(from: start, within: bounds)
      ?? bytes.endOfUsualNumber(from: start, within: bounds)
    {
      return end
    }
    cursor = start
    return (try? skipNumber()) == nil ? nil : cursor
  }
}
