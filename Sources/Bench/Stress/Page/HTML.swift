import MKExplaining
import MKPlatform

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

  /// The top of a page: the verdict, an optional second badge, and the sentences that explain the verdict.
  static func header(
    title: String, verdict: Verdict, badge: String? = nil, subtitle: String,
    _ sentences: [(text: String, kind: SentenceKind)]
  ) -> String {
    let paragraphs: [String] = sentences.map { paragraph($0, style: "reason \($1)") }
    return """
      <header>
      <h1>\(escape(title)) <span class="verdict \(verdict.rawValue)">\(verdict.rawValue)</span>\
      \(badge.map { " <span class=\"verdict unknown\">\(escape($0))</span>" } ?? "")</h1>
      <p class="sub">\(escape(subtitle))</p>
      \(paragraphs.joined(separator: "\n"))
      </header>
      """
  }

  /// A section with a heading; empty if it has no parts.
  static func section(_ heading: String, _ parts: [String]) -> String {
    parts.isEmpty ? "" : "<section><h2>\(heading)</h2>\n\(parts.joined(separator: "\n"))</section>"
  }

  /// A table in which the first cell of each row is its heading.
  ///
  /// Each cell carries the name of its column, which a narrow window shows instead of the table's head.
  static func table(_ head: [String], _ rows: [[String]], isProse: Bool = false) -> String {
    let lines: [String] = rows.map { row in
      let cells: [String] = zip(head, row).dropFirst().map { name, cell in
        "<td data-label=\"\(name)\">\(escape(cell))</td>"
      }
      return "<tr><th>\(escape(row[0]))</th>\(cells.joined())</tr>"
    }
    return """
      <table\(isProse ? " class=\"prose\"" : "")>
      <thead><tr>\(head.map { "<th>\($0)</th>" }.joined())</tr></thead>
      <tbody>
      \(lines.joined(separator: "\n"))
      </tbody></table>
      """
  }

  /// An expanded box about one kind of problem, with its name and how often it occurred.
  static func problem(
    _ name: String, count: Int, remark: String = "", isSevere: Bool, _ parts: [String]
  ) -> String {
    """
    <details open><summary><b class="\(isSevere ? "bad" : "open")">\(escape(name))</b> \
    \(Quantity.times(count))\(escape(remark))</summary>
    \(parts.joined(separator: "\n"))</details>
    """
  }

  /// A paragraph; empty if the text is.
  static func paragraph(_ text: String, style: String? = nil) -> String {
    text.isEmpty ? "" : "<p\(style.map { " class=\"\($0)\"" } ?? "")>\(escape(text))</p>"
  }

  /// A numbered list; empty if it has no items.
  static func list(_ items: some Collection<String>, start: Int = 1) -> String {
    items.isEmpty ? "" : "<ol start=\"\(start)\">\(items.map { "<li>\($0)</li>" }.joined())</ol>"
  }

  /// The last lines that a node wrote to stderr.
  static func stderr(_ excerpt: StderrExcerpt) -> String {
    """
    <details open><summary><b>stderr</b> the last lines of \(escape(excerpt.node))</summary>
    <pre>\(escape(excerpt.lines.joined(separator: "\n")))</pre></details>
    """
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
