import MKChecking
import MKCluster
import MKDriving
import MKExplaining
import MKPlatform

/// A one-screen summary of a run.
struct TerminalSummary {
  let judgement: RunJudgement
  /// The maximum width of a line.
  var columnCount = TerminalColumns.defaultWidth

  private var result: RunResult { judgement.result }

  var text: String {
    var sections = [heading + "\n", table + "\n", facts]
    if !judgement.conditions.isEmpty { sections.append(conditions) }
    sections.append("\n" + verdict)
    return sections.joined(separator: "\n")
  }

  private var heading: String {
    let head = TerminalColumns.truncated(PrintableText.of(result.programName), to: 30) + "   "
    return wrapped(result.setupText, head: head, indent: head.count)
  }

  private func wrapped(_ text: String, head: String, indent: Int) -> String {
    TerminalColumns.wrapped(text, head: head, indent: indent, columnCount: columnCount)
  }

  // MARK: Operations

  /// The table of operations.
  ///
  /// If it is too wide, the gaps shrink, then counts are abbreviated, then upper quantiles are dropped.
  private var table: String {
    for (count, gap) in [(Quantity.grouped, 2), (Quantity.grouped, 1), (Quantity.compact, 2)] {
      let lines = Self.lines(of: rows(count), gap: gap)
      if lines[0].count <= columnCount { return lines.joined(separator: "\n") }
    }
    var rows = rows(Quantity.compact)
    while Self.lines(of: rows, gap: 1)[0].count > columnCount, rows[0].count > 6 {
      for row in rows.indices { rows[row].remove(at: rows[row].count - 2) }
    }
    return Self.lines(of: rows, gap: 1).joined(separator: "\n")
  }

  private func rows(_ number: (Int) -> String) -> [[String]] {
    [LoadFigures.columnNames] + result.figures.rows(number)
  }

  /// Aligns rows: the first column to the left, all others to the right.
  static func lines(of rows: [[String]], gap: Int) -> [String] {
    let widths = rows[0].indices.map { column in rows.map { $0[column].count }.max() ?? 0 }
    return rows.map { row in
      var line = row[0].rightPadded(to: widths[0])
      for (cell, width) in zip(row, widths).dropFirst() {
        line += cell.leftPadded(to: width + gap)
      }
      return line
    }
  }

  // MARK: Facts and verdict

  private var facts: String {
    judgement.facts.map { wrapped($0.text, head: $0.label, indent: 13) }.joined(separator: "\n")
  }

  private var conditions: String {
    judgement.conditions.map { wrapped($0.text, head: "assert", indent: 13) }
      .joined(separator: "\n")
  }

  private var verdict: String {
    // The overload was also reported above. It is repeated if it may explain a failure or a warning.
    let isInDoubt: Bool = !judgement.isSuccess || judgement.closingWarningCount > 0
    let sentences: [String] = judgement.sentences(includingOverload: isInDoubt).map(\.text)
    return ([judgement.headline] + sentences.map { wrapped($0, head: "", indent: 2) })
      .joined(separator: "\n")
  }
}
