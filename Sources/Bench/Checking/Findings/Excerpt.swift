import Platform

/// The part of a line that an explanation shows: the bytes that matter, and some around them.
struct Excerpt: Equatable, Sendable {
  /// Characters that a terminal can show.
  let text: String
  /// Bytes of the line that were cut away before and after `text`.
  let cutBefore: Int
  let cutAfter: Int
  /// The Unicode scalars of `text` that matter.
  let mark: Range<Int>?

  var elisionBefore: String { cutBefore == 0 ? "" : "[\(cutBefore) bytes] … " }
  var elisionAfter: String { cutAfter == 0 ? "" : " … [\(cutAfter) bytes]" }

  /// How many columns the text takes with its elisions.
  var width: Int { TerminalColumns.count(of: (elisionBefore + text + elisionAfter).unicodeScalars) }

  /// The line with its elisions or, if that is too wide, only the text around the mark.
  func fitted(to columnCount: Int?) -> (text: String, mark: Range<Int>?) {
    let whole = elisionBefore + text + elisionAfter
    let before = elisionBefore.unicodeScalars.count
    let wholeMark = mark.map { before + $0.lowerBound..<before + $0.upperBound }
    guard let columnCount, TerminalColumns.count(of: whole.unicodeScalars) > columnCount else {
      return (whole, wholeMark)
    }
    let scalars = Array(text.unicodeScalars)
    // A long place is marked where it begins.
    let marked = mark.map { $0.prefix(max(columnCount / 3, 1)) } ?? 0..<0
    var shown = marked
    // Two columns are reserved for the ellipses.
    var room = columnCount - 2 - TerminalColumns.count(of: scalars[shown])
    var isGrowing = true
    while isGrowing {
      isGrowing = false
      for place in [shown.lowerBound - 1, shown.upperBound] where scalars.indices.contains(place) {
        let width = TerminalColumns.count(of: scalars[place...place])
        guard width <= room else { continue }
        room -= width
        shown = min(shown.lowerBound, place)..<max(shown.upperBound, place + 1)
        isGrowing = true
      }
    }
    let isCutBefore = cutBefore > 0 || shown.lowerBound > 0
    let isCutAfter = cutAfter > 0 || shown.upperBound < scalars.count
    let piece = String(String.UnicodeScalarView(scalars[shown]))
    let start = marked.lowerBound - shown.lowerBound + (isCutBefore ? 1 : 0)
    return (
      (isCutBefore ? "…" : "") + piece + (isCutAfter ? "…" : ""),
      mark.map { _ in start..<start + marked.count }
    )
  }
}

extension Excerpt {
  /// Lines up to this length are shown whole: most requests and many replies.
  private static let wholeByteCountMax = 140
  /// Bytes of a longer line that are shown before and after the place that matters.
  private static let shownByteCountAround = 56
  /// Bytes that are shown of a longer line in which no place matters.
  private static let shownByteCountMax = 112
  /// Bytes that are marked of a place that is itself long, such as a record with a long payload.
  private static let markedByteCountMax = 24
  /// Cutting away fewer bytes than this would save nothing: to say so takes as much room.
  private static let cutByteCountMin = 16

  /// The part of a line around the bytes that matter.
  init(_ bytes: [UInt8], around place: Range<Int>?) {
    let marked: Range<Int>? = place.map {
      Self.wholeCharacters($0.prefix(Self.markedByteCountMax), of: bytes)
    }
    let window: Range<Int> = Self.wholeCharacters(
      Self.window(around: marked, of: bytes.count), of: bytes)
    text = PrintableText.of(bytes[window])
    cutBefore = window.lowerBound
    cutAfter = bytes.count - window.upperBound
    mark = marked.map { marked in
      let before: String = PrintableText.of(bytes[window.lowerBound..<marked.lowerBound])
      let start: Int = before.unicodeScalars.count
      return start..<start + PrintableText.of(bytes[marked]).unicodeScalars.count
    }
  }

  /// What is shown of a line of `byteCount` bytes.
  private static func window(around place: Range<Int>?, of byteCount: Int) -> Range<Int> {
    if byteCount <= wholeByteCountMax { return 0..<byteCount }
    guard let place else { return 0..<shownByteCountMax }
    var window = place.lowerBound - shownByteCountAround..<place.upperBound + shownByteCountAround
    if window.lowerBound < cutByteCountMin { window = 0..<window.upperBound }
    if byteCount - window.upperBound < cutByteCountMin { window = window.lowerBound..<byteCount }
    return window
  }

  /// The window without the parts of characters at its two ends.
  private static func wholeCharacters(_ window: Range<Int>, of bytes: [UInt8]) -> Range<Int> {
    func isContinuation(_ index: Int) -> Bool {
      index < bytes.count && bytes[index] & 0b1100_0000 == 0b1000_0000
    }
    var start = window.lowerBound
    var end = window.upperBound
    while start < end, isContinuation(start) { start += 1 }
    while end > start, isContinuation(end) { end -= 1 }
    return start..<end
  }
}
