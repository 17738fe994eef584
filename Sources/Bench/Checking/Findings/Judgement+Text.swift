// A judgement in words, for a terminal.

extension Judgement {
  /// The report as lines for a terminal: the verdict and its reasons, then each kind of anomaly
  /// with its rule, its usual cause, and the first few occurrences with the lines that prove them.
  ///
  ///     poll-skip, 12 times
  ///       rule   A client's next poll of a key goes on with the next record that exists.
  ///       cause  A lower offset becomes visible after a higher one has been shown; …
  ///
  ///       1. c12 had polled key "5" up to offset 7; its next poll of it began at offset 9 and …
  ///          1.204518 s  c12 <-  [412 bytes] … [6,7],[7,8]]},"type":"poll_ok"}}
  ///                                                ^^^^^ the last record of key "5" in this reply
  ///
  /// - Parameter columnCount: how many columns the terminal has; without one, lines of JSON are not cut.
  package func text(columnCount: Int? = nil) -> String {
    var text = "verdict: \(verdict.rawValue)\n"
    for reason in reasons { text += "  \(reason)\n" }
    for report in anomalies { text += "\n" + report.text(columnCount: columnCount) }
    return text
  }
}

extension Anomaly {
  /// This kind of anomaly as lines for a terminal; see `Judgement.text(columnCount:)`.
  package func text(columnCount: Int? = nil) -> String {
    func wrapped(_ sentence: String, label: String, indent: Int = 9) -> String {
      TerminalColumns.wrapped(
        sentence, head: "  " + label + " ", indent: indent,
        columnCount: TerminalColumns.sentence(within: columnCount)) + "\n"
    }
    var text =
      "\(kind.rawValue), \(count == 1 ? "once" : "\(count) times")\(consequence.remark)\n"
    text += wrapped(kind.rule, label: "rule") + wrapped(cause, label: "cause")
    for (place, explanation) in explanations.enumerated() {
      text += "\n" + wrapped(explanation.summary, label: "\(place + 1).", indent: 5)
      for line in explanation.lines { text += line.text(columnCount: columnCount) }
    }
    if explanations.count < count {
      text += "\n  … and \(count - explanations.count) more\n"
    }
    return text
  }
}

extension ExplainedLine {
  /// The time in seconds, to the microsecond: `1.204518`.
  package var seconds: String { Self.seconds(time) }

  /// Formats nanoseconds as seconds, to the microsecond.
  package static func seconds(_ nanoseconds: Int64) -> String {
    let microseconds = nanoseconds / 1000
    let fraction = String(abs(microseconds % 1_000_000))
    let zeros = String(repeating: "0", count: 6 - fraction.count)
    return "\(microseconds < 0 ? "-" : "")\(abs(microseconds) / 1_000_000).\(zeros)\(fraction)"
  }

  /// The part of the line before `text`, when there is one: how much was cut away.
  package var elisionBefore: String { cutBefore == 0 ? "" : "[\(cutBefore) bytes] … " }
  /// The same after `text`.
  package var elisionAfter: String { cutAfter == 0 ? "" : " … [\(cutAfter) bytes]" }

  /// The line for a terminal: when and between whom, what was said, and below it the marks and the note.
  package func text(columnCount: Int? = nil) -> String {
    let head = "\(columnCount ?? .max < 70 ? "  " : "     ")\(seconds) s  \(parties)  "
    let line = fitted(to: columnCount.map { $0 - head.count })
    var result = head + line.text + "\n"
    guard let mark = line.mark else {
      if note.isEmpty { return result }
      let indent = columnCount ?? .max < 70 ? 4 : head.count
      return result
        + TerminalColumns.wrapped(
          "(\(note))", head: "", indent: indent, columnCount: columnCount ?? .max) + "\n"
    }
    let scalars = Array(line.text.unicodeScalars)
    let start = head.count + TerminalColumns.count(of: scalars[..<mark.lowerBound])
    let carets = String(repeating: "^", count: max(TerminalColumns.count(of: scalars[mark]), 1))
    let noteCount = TerminalColumns.count(of: note.unicodeScalars)
    if note.isEmpty || start + carets.count + 1 + noteCount <= columnCount ?? .max {
      result += String(repeating: " ", count: start) + carets + (note.isEmpty ? "" : " \(note)")
    } else if noteCount + 1 <= start {
      result += String(repeating: " ", count: start - noteCount - 1) + "\(note) \(carets)"
    } else {
      result += String(repeating: " ", count: start) + carets + "\n"
      result += TerminalColumns.wrapped(note, head: "", indent: 4, columnCount: columnCount ?? .max)
    }
    return result + "\n"
  }

  /// The line with its elisions or, if that is too wide, only the text around the mark.
  private func fitted(to columnCount: Int?) -> (text: String, mark: Range<Int>?) {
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
