import MKPlatform
import Synchronization

/// Hints for a line that is not a message; most recognise how a language prints a value.
package enum LineHint {
  /// A hint for a line that is not a JSON object; `nil` if it matches no known pattern.
  package static func text(for bytes: RawSpan) -> String? {
    let line = bytes.extracting(first: 4096).copy
    if line.starts(with: [0xEF, 0xBB, 0xBF]) { return "the line begins with a byte-order mark" }
    if line.starts(with: [0xFF, 0xFE]) || line.prefix(64).contains(0) {
      return "the line is not UTF-8: every second byte is zero, as in UTF-16"
    }
    let text = String(decoding: line, as: UTF8.self)
    let index: Int? = regexes.withLock { $0.firstIndex { $0.map(text.contains) == true } }
    return index.map { forms[$0].hint }
  }

  /// The compiled patterns of `forms`, because compiling takes far longer than matching.
  private static let regexes = Mutex<[Regex<AnyRegexOutput>?]>(forms.map { try? Regex($0.pattern) })
  /// The line patterns, the most reliable first.
  private static let forms: [(pattern: String, hint: String)] = [
    (#""src".*[^\\]"src""#, "two messages are on one line: \(oneAtATime)"),
    (#"^\s*"\{?\\?"#, "this is a string that holds JSON: it was encoded twice"),
    (#"^\s*[\[{]\s*$"#, "a message must be on one line, but this one spans several"),
    (#"^Content-Length:"#, "messages are single lines without a header"),
    (#"^\s*b['"]\{"#, "this is how Python prints bytes: decode them before they are printed"),
    (#"^\s*\{'"#, "\(doubleQuotes): this is how Python prints a dict, and json.dumps writes JSON"),
    (#"^\s*\[\d+( \d+)+\]\s*$"#, "this is how Go prints bytes: convert them to a string"),
    (
      #"^\s*%?\{.*=>"#,
      "this is how Ruby and Elixir print a map; \(library), such as to_json in Ruby"
    ),
    (
      #"^\s*(&?\{\w+:\S* \w+:|&?\{\w+ \w+ |map\[)"#,
      "this is how Go's fmt prints; use encoding/json"
    ),
    (#"^\s*\{\s*\w+\s*:"#, "\(doubleQuotes): JSON.stringify writes them, and console.log does not"),
    (#"^\s*[A-Z]\w* ?\{ ?\w+:"#, "this is how Rust's {:?} prints a value; serde_json writes JSON"),
    (
      #"^\s*(\{:?\w+[= ]|[A-Z]\w* ?[({\[]\w+ ?[=:]|[\w.$]+@[0-9a-f]+$|\[object |<\S+ object|#<|table: )"#,
      "this is how an object is printed for debugging; \(library), such as JSON.stringify in JavaScript"
    ),
    (#"^\s*\{.*[\[:,]\s*(None|True|False|nil|undefined)\b"#, "JSON has only null, true and false"),
    (#"^\s*\{.*[\[:,]\s*-?(NaN|Infinity)\b"#, "JSON has no NaN and no Infinity"),
    (#"^\s*\{.*,\s*[\]}]"#, "JSON does not allow a comma before a closing bracket"),
  ]
  private static let doubleQuotes = "names and strings have double quotes in JSON"
  private static let library = "use a JSON library"
  private static let oneAtATime =
    "end each with a newline, and do not write from two threads at once"

  /// A hint for a key that does not belong in the envelope.
  package static func text(forExtraKey key: String) -> String? {
    switch key {
    case "type", "in_reply_to", "msg_id": "it belongs in the body"
    case _ where ["src", "dest", "body", "id"].contains(key.lowercased()):
      "names are in lower case"
    default: nil
    }
  }
}
