import Platform

/// Building blocks of HTML pages.
enum HTML {
  static func page(title: String, _ body: String) -> String {
    """
    <!doctype html>
    <html lang="en">
    <head>
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <meta name="color-scheme" content="light dark">
    <title>\(escape(title))</title>
    <style>
    \(HTMLReport.style)
    </style>
    </head>
    <body>
    <main>
    \(body)
    </main>
    </body>
    </html>

    """
  }

  /// A table in which the first cell of each row is its heading.
  static func table(_ head: [String], _ rows: [[String]]) -> String {
    let lines = rows.map { row in
      let cells = row.dropFirst().map { "<td>\(escape($0))</td>" }
      return "<tr><th>\(escape(row[0]))</th>\(cells.joined())</tr>"
    }
    return """
      <div class="scroll"><table>
      <thead><tr>\(head.map { "<th>\($0)</th>" }.joined())</tr></thead>
      <tbody>
      \(lines.joined(separator: "\n"))
      </tbody></table></div>
      """
  }

  /// The last lines that some nodes wrote to stderr.
  static func stderrTail(_ nodes: [(node: String, lines: [String])]) -> String {
    nodes.filter { !$0.lines.isEmpty }.map { node, lines in
      """
      <details open><summary><b>stderr</b> the last lines of \(escape(node))</summary>
      <pre>\(escape(lines.joined(separator: "\n")))</pre></details>
      """
    }.joined(separator: "\n")
  }

  /// Escapes HTML's five special characters, and invisible ones (`PrintableText`) except newlines.
  static func escape(_ text: String) -> String {
    var escaped = ""
    escaped.reserveCapacity(text.utf8.count)
    for scalar in text.unicodeScalars {
      switch scalar {
      case "&": escaped += "&amp;"
      case "<": escaped += "&lt;"
      case ">": escaped += "&gt;"
      case "\"": escaped += "&quot;"
      case "'": escaped += "&#39;"
      case _ where scalar != "\n" && PrintableText.isEscaped(scalar):
        escaped += PrintableText.of(String(scalar))
      default: escaped.unicodeScalars.append(scalar)
      }
    }
    return escaped
  }
}
