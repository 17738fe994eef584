// Python writes a traceback in pieces, so the lines of other threads can appear in it:
//
//     Traceback (most recent call last):        the header
//       File "node.py", line 19, in handle
//     received {"src": "c1", …}                 a line of another thread
//         offset = committed[key]
//     KeyError: '7'                             the end
//
// A traceback therefore ends at the first line with a conventional name of an exception: one that ends in `Error` or
// `Exception`, or `KeyboardInterrupt`. If none closely follows its frames, it ends at the first unindented line.
//
// An exception group prints the traceback of each member behind a margin, which the search ignores:
//
//         | Traceback (most recent call last):
//         |   File "node.py", line 5, in ask_peer
//         | KeyError: 'n1'

extension StderrTail {
  /// The position of a Python traceback among the lines of a log.
  struct Traceback {
    /// The indices of its header and of its last line.
    let start: Int
    let end: Int
    /// Whether it is complete, and Ctrl-C did not cause it.
    let namesException: Bool

    /// The maximum number of consecutive lines of other threads in a traceback.
    private static let foreignLineCountMax: Int = 16

    static func all(in lines: [Line]) -> [Traceback] {
      let lines: [Line] = withoutMargins(lines)
      let starts: [Int] = lines.indices.filter { isHeader(lines[$0]) }
      // After Ctrl-C, other threads can fail because the interpreter shuts down.
      var isInterrupted: Bool = false
      return zip(starts, starts.dropFirst() + [lines.endIndex]).map { start, next in
        guard let end: Int = end(of: lines[(start + 1)..<next]) else {
          return Traceback(start: start, end: next - 1, namesException: false)
        }
        if lines[end].starts(with: interrupt) { isInterrupted = true }
        return Traceback(
          start: start, end: end,
          namesException: !isInterrupted && !lines[end].starts(with: cancellation))
      }
    }

    static func isHeader(_ line: Line) -> Bool { line.starts(with: header) }

    /// Removes the margin from the tracebacks whose header has one; in others, `|` can begin a line of source code.
    private static func withoutMargins(_ lines: [Line]) -> [Line] {
      var isInGroup: Bool = false
      return lines.map { line in
        let rest: Line = line.drop { $0 == 0x20 }
        let hasMargin: Bool = rest.count < line.count && rest.starts(with: margin)
        let text: Line = hasMargin ? rest.dropFirst(margin.count) : line
        if isHeader(text) { isInGroup = hasMargin }
        return isInGroup ? text : line
      }
    }

    /// Returns the index of the line that names the exception, among the lines between two headers.
    private static func end(of lines: ArraySlice<Line>) -> Int? {
      var foreignLineCount: Int = 0
      for index in lines.indices {
        if beginsWithConventionalName(lines[index]) { return index }
        foreignLineCount = lines[index].first == 0x20 ? 0 : foreignLineCount + 1
        if foreignLineCount > foreignLineCountMax { break }
      }
      return lines.firstIndex { $0.first != 0x20 }
    }

    private static func beginsWithConventionalName(_ line: Line) -> Bool {
      let name: Line = line.prefix { $0 != UInt8(ascii: ":") && $0 != 0x0D }
      // A line that begins with `Error` alone is more often a message of the program.
      return suffixes.contains { name.ends(with: $0) } && !name.contains(0x20)
        && !name.elementsEqual("Error".utf8)
    }

    private static let header: [UInt8] = Array("Traceback (most recent call last):".utf8)
    /// What follows the indentation in each line of an exception group.
    private static let margin: [UInt8] = Array("| ".utf8)
    private static let suffixes: [[UInt8]] = [
      Array("Error".utf8), Array("Exception".utf8), interrupt,
    ]
    /// What Ctrl-C raises; under asyncio, it first cancels the main task.
    private static let interrupt: [UInt8] = Array("KeyboardInterrupt".utf8)
    private static let cancellation: [UInt8] = Array("asyncio.exceptions.CancelledError".utf8)
  }
}
