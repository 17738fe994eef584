// Python writes a traceback in pieces, so the lines of other threads can appear in it:
//
//     Traceback (most recent call last):        the header, possibly after other text
//       File "node.py", line 19, in handle
//     received {"src": "c1", …}                 a line of another thread
//         offset = committed[key]
//     KeyError: '7'                             the end
//
// A traceback therefore ends at the first line that begins with a usual name of an exception. If there is none
// before the next header, it ends at the first line that is not indented.

extension StderrTail {
  /// The position of a Python traceback among the lines of a log.
  struct Traceback {
    /// The indices of its header and of its last line.
    let start: Int
    let end: Int
    /// Whether it is complete, and Ctrl-C did not cause it.
    let namesException: Bool

    static func all(in lines: [Line]) -> [Traceback] {
      let starts: [Int] = lines.indices.filter { isHeader(lines[$0]) }
      return zip(starts, starts.dropFirst() + [lines.endIndex]).map { start, next in
        let body: ArraySlice<Line> = lines[(start + 1)..<next]
        let end: Int? =
          body.firstIndex(where: beginsWithUsualName) ?? body.firstIndex { $0.first != 0x20 }
        return Traceback(
          start: start, end: end ?? next - 1,
          namesException: end.map { !isInterrupt(lines[$0]) } ?? false)
      }
    }

    static func isHeader(_ line: Line) -> Bool {
      line.dropLast(line.last == 0x0D ? 1 : 0).ends(with: header)
    }

    private static func beginsWithUsualName(_ line: Line) -> Bool {
      let name: Line = line.prefix { $0 != UInt8(ascii: ":") && $0 != 0x0D }
      // A line that begins with `Error` alone is more often a message of the program.
      return usualSuffixes.contains { name.ends(with: $0) } && !name.contains(0x20)
        && !name.elementsEqual("Error".utf8)
    }

    private static func isInterrupt(_ line: Line) -> Bool {
      interrupts.contains { line.starts(with: $0) }
    }

    private static let header: [UInt8] = Array("Traceback (most recent call last):".utf8)
    private static let usualSuffixes: [[UInt8]] = ["Error", "Exception", "KeyboardInterrupt"]
      .map { Array($0.utf8) }
    /// What Ctrl-C raises; under asyncio, it first cancels the main task.
    private static let interrupts: [[UInt8]] = [
      "KeyboardInterrupt", "asyncio.exceptions.CancelledError",
    ].map { Array($0.utf8) }
  }
}
