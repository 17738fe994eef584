extension Anomaly {
  /// Examples after the first are shown only while all of them fit into this many lines.
  private static let exampleLineCountMax: Int = 24

  /// This kind of anomaly as lines for a terminal: its rule, its cause, and its first examples.
  ///
  /// - Parameter columnCount: the terminal's width; without one, lines of JSON are not truncated.
  package func text(columnCount: Int? = nil) -> String {
    func wrapped(_ sentence: String, label: String, indent: Int = 9) -> String {
      TerminalColumns.wrapped(
        sentence, head: "  " + label + " ", indent: indent,
        columnCount: TerminalColumns.sentence(within: columnCount)) + "\n"
    }
    // The causes are those of the examples that are shown.
    var shown: Anomaly = self
    shown.explanations = []
    var examples: String = ""
    for (index, explanation) in explanations.enumerated() {
      let longer: String =
        examples + "\n" + wrapped(explanation.summary, label: "\(index + 1).", indent: 5)
        + explanation.lines.map { $0.text(columnCount: columnCount) }.joined()
      let isTooLong: Bool = longer.utf8.count { $0 == 0x0A } > Self.exampleLineCountMax
      if index > 0, isTooLong || !isLeading { break }
      examples = longer
      shown.explanations.append(explanation)
    }
    var text: String =
      "\(kind.rawValue), \(count == 1 ? "once" : "\(count) times")\(consequence.remark)\n"
    if !isFollowOn { text += wrapped(kind.rule, label: "rule") }
    text += wrapped(shown.cause, label: "cause") + examples
    guard let remainder: String = shown.remainder else { return text }
    return text + "\n"
      + TerminalColumns.wrapped(
        remainder, head: "", indent: 2, columnCount: TerminalColumns.sentence(within: columnCount))
      + "\n"
  }
}

extension ExplainedLine {
  /// Labels a time: `1.204518 s`, or `at startup`, since Maelstrom's clock starts with the load.
  package static func label(ofTime nanoseconds: Int64) -> String {
    nanoseconds < 0 ? "at startup" : "\(seconds(nanoseconds)) s"
  }

  /// Formats nanoseconds as seconds, to the microsecond.
  package static func seconds(_ nanoseconds: Int64) -> String {
    let microseconds = nanoseconds / 1000
    let fraction = String(abs(microseconds % 1_000_000))
    let zeros = String(repeating: "0", count: 6 - fraction.count)
    return "\(microseconds < 0 ? "-" : "")\(abs(microseconds) / 1_000_000).\(zeros)\(fraction)"
  }

  /// The marker for the bytes omitted before `text`; empty if there are none.
  package var elisionBefore: String { excerpt.elisionBefore }
  /// The marker for the bytes omitted after `text`; empty if there are none.
  package var elisionAfter: String { excerpt.elisionAfter }

  private var excerpt: Excerpt {
    Excerpt(text: text, omittedBefore: omittedBefore, omittedAfter: omittedAfter, mark: mark)
  }

  /// Formats the line for a terminal: time, parties and message, with the carets and the note below.
  ///
  /// If the line is too wide, its envelope is left out, since the arrow names both parties. A body that is
  /// still too wide gets a row of its own, and is truncated only if it exceeds that too.
  package func text(columnCount: Int? = nil) -> String {
    let margin: String = columnCount ?? .max < 70 ? "  " : "     "
    var head: String = "\(margin)\(Self.label(ofTime: time))  \(parties)  "
    var shown: Excerpt = excerpt
    var result: String = ""
    func fits(_ excerpt: Excerpt) -> Bool { excerpt.width <= (columnCount ?? .max) - head.count }
    if !fits(shown), let shortest: Excerpt = bodies.last {
      if route == nil, let peer {
        head = "\(margin)\(Self.label(ofTime: time))  \(parties) \(peer)  "
      }
      if !fits(shortest) {
        result = head.dropLast(2) + "\n"
        head = margin + "  "
      }
      shown = bodies.first(where: fits) ?? shortest
    }
    let line: (text: String, mark: Range<Int>?) = shown.fitted(
      to: columnCount.map { $0 - head.count })
    result += head + line.text + "\n"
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
}
