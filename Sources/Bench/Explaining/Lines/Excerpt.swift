import MKPlatform

/// The part of a line that an explanation shows: the marked bytes and their context.
struct Excerpt: Equatable, Sendable {
  /// The printable text.
  let text: String
  /// The number of bytes omitted before and after `text`.
  let omittedBefore: Int
  let omittedAfter: Int
  /// The range of Unicode scalars in `text` to highlight.
  let mark: Range<Int>?

  var elisionBefore: String { omittedBefore == 0 ? "" : "[\(omittedBefore) bytes] … " }
  var elisionAfter: String { omittedAfter == 0 ? "" : " … [\(omittedAfter) bytes]" }

  /// How many columns the text takes with its elisions.
  var width: Int { TerminalColumns.count(of: (elisionBefore + text + elisionAfter).unicodeScalars) }

  /// The line with its elisions or, if that is too wide, only the text around the mark.
  func fitted(to columnCount: Int?) -> (text: String, mark: Range<Int>?) {
    let full = elisionBefore + text + elisionAfter
    let before = elisionBefore.unicodeScalars.count
    let fullMark = mark.map { before + $0.lowerBound..<before + $0.upperBound }
    guard let columnCount, TerminalColumns.count(of: full.unicodeScalars) > columnCount else {
      return (full, fullMark)
    }
    let scalars = Array(text.unicodeScalars)
    // Only the start of a long range is marked.
    let marked = mark.map { $0.prefix(max(columnCount / 3, 1)) } ?? 0..<0
    var shown = marked
    // Two columns are reserved for the ellipses.
    var room = columnCount - 2 - TerminalColumns.count(of: scalars[shown])
    var isGrowing = true
    while isGrowing {
      isGrowing = false
      for index in [shown.lowerBound - 1, shown.upperBound] where scalars.indices.contains(index) {
        let width = TerminalColumns.count(of: scalars[index...index])
        guard width <= room else { continue }
        room -= width
        shown = min(shown.lowerBound, index)..<max(shown.upperBound, index + 1)
        isGrowing = true
      }
    }
    let isTruncatedBefore = omittedBefore > 0 || shown.lowerBound > 0
    let isTruncatedAfter = omittedAfter > 0 || shown.upperBound < scalars.count
    let piece = String(String.UnicodeScalarView(scalars[shown]))
    let start = marked.lowerBound - shown.lowerBound + (isTruncatedBefore ? 1 : 0)
    return (
      (isTruncatedBefore ? "…" : "") + piece + (isTruncatedAfter ? "…" : ""),
      mark.map { _ in start..<start + marked.count }
    )
  }
}

extension Excerpt {
  /// Lines up to this length, which includes most requests and many replies, are shown in full.
  private static let fullByteCountMax = 140
  /// The number of context bytes on each side of the mark in a longer line.
  private static let shownByteCountAround = 56
  /// The number of bytes shown of a longer line without a mark.
  private static let shownByteCountMax = 112
  /// The maximum length of a mark, for long values such as a record with a large payload.
  private static let markedByteCountMax = 24
  /// Omitting fewer bytes than this saves nothing, because the elision takes as much room.
  private static let omittedByteCountMin = 16

  /// Creates an excerpt of `bytes` around the range to mark.
  init(_ bytes: [UInt8], around target: Range<Int>?) {
    let marked: Range<Int>? = target.map {
      Self.alignedToScalars($0.prefix(Self.markedByteCountMax), of: bytes)
    }
    let window: Range<Int> = Self.alignedToScalars(
      Self.window(around: marked, of: bytes.count), of: bytes)
    text = PrintableText.of(bytes[window])
    omittedBefore = window.lowerBound
    omittedAfter = bytes.count - window.upperBound
    mark = marked.map { marked in
      let before: String = PrintableText.of(bytes[window.lowerBound..<marked.lowerBound])
      let start: Int = before.unicodeScalars.count
      return start..<start + PrintableText.of(bytes[marked]).unicodeScalars.count
    }
  }

  /// The range to show of a line of `byteCount` bytes.
  private static func window(around target: Range<Int>?, of byteCount: Int) -> Range<Int> {
    if byteCount <= fullByteCountMax { return 0..<byteCount }
    guard let target else { return 0..<shownByteCountMax }
    var window = target.lowerBound - shownByteCountAround..<target.upperBound + shownByteCountAround
    if window.lowerBound < omittedByteCountMin { window = 0..<window.upperBound }
    if byteCount - window.upperBound < omittedByteCountMin {
      window = window.lowerBound..<byteCount
    }
    return window
  }

  /// Shrinks the window so that it has no partial UTF-8 sequence at either end.
  private static func alignedToScalars(_ window: Range<Int>, of bytes: [UInt8]) -> Range<Int> {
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
