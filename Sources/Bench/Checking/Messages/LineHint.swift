import FastJSON
import Platform

/// Hints for a line that is not a message; most recognise how a language prints a value.
package enum LineHint {
  /// A hint for a line that is not a JSON object; `nil` if it matches no known pattern.
  package static func text(for wholeLine: RawSpan) -> String? {
    let line = wholeLine.extracting(first: 4096).copy
    if line.starts(with: [0xEF, 0xBB, 0xBF]) { return "the line begins with a byte-order mark" }
    if line.starts(with: [0xFF, 0xFE]) || line.prefix(64).contains(0) {
      return "the line is not UTF-8: every second byte is zero, as in UTF-16"
    }
    let text = String(decoding: line, as: UTF8.self)
    return forms.first { form in
      guard let regex = try? Regex(form.pattern) else { return false }
      return text.contains(regex)
    }?.hint
  }

  /// The line patterns, the most reliable first.
  private static let forms: [(pattern: String, hint: String)] = [
    (#""src".*[^\\]"src""#, "two messages stand on one line: \(oneAtATime)"),
    (#"^\s*"\{?\\?"#, "this is a string that holds JSON: it was encoded twice"),
    (#"^\s*[\[{]\s*$"#, "a message has to stand on one line, and this one is spread over several"),
    (#"^Content-Length:"#, "messages are lines, and have no header"),
    (#"^\s*b['"]\{"#, "this is how Python prints bytes: decode them before they are printed"),
    (#"^\s*\{'"#, "\(doubleQuotes): this is how Python prints a dict, and json.dumps writes JSON"),
    (#"^\s*\[\d+( \d+)+\]\s*$"#, "this is how Go prints bytes: make a string of them"),
    (#"^\s*%?\{.*=>"#, "this is how Ruby and Elixir print a map; \(library), as to_json in Ruby"),
    (
      #"^\s*(&?\{\w+:\S* \w+:|&?\{\w+ \w+ |map\[)"#,
      "this is how Go's fmt prints; use encoding/json"
    ),
    (#"^\s*\{\s*\w+\s*:"#, "\(doubleQuotes): JSON.stringify writes them, and console.log does not"),
    (#"^\s*[A-Z]\w* ?\{ ?\w+:"#, "this is how Rust's {:?} prints a value; serde_json writes JSON"),
    (
      #"^\s*(\{:?\w+[= ]|[A-Z]\w* ?[({\[]\w+ ?[=:]|[\w.$]+@[0-9a-f]+$|\[object |<\S+ object|#<|table: )"#,
      "this is how an object is printed for people; \(library), as JSON.stringify in JavaScript"
    ),
    (#"^\s*\{.*[\[:,]\s*(None|True|False|nil|undefined)\b"#, "JSON has only null, true and false"),
    (#"^\s*\{.*[\[:,]\s*-?(NaN|Infinity)\b"#, "JSON has no NaN and no Infinity"),
    (#"^\s*\{.*,\s*[\]}]"#, "a comma may not stand before a closing bracket"),
  ]
  private static let doubleQuotes = "names and strings have double quotes in JSON"
  private static let library = "a JSON library has to write it"
  private static let oneAtATime =
    "end each with a newline, and let no two threads write at the same time"

  /// A hint for a key that does not belong in the envelope.
  package static func text(forExtraKey key: String) -> String? {
    switch key {
    case "type", "in_reply_to", "msg_id": "it belongs into body"
    case _ where ["src", "dest", "body", "id"].contains(key.lowercased()):
      "names are in lower case"
    default: nil
    }
  }
}
