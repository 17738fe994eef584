import Explaining
import MaelstromStore
import Platform

// `results.edn` is one map that spans many lines, and its final `:valid?` is the verdict. A part of the
// analysis that failed has `:valid? :unknown`, with the reason in `:error`. The overall verdict is then
// `:unknown`, even if the workload was found valid.

/// Maelstrom's verdict on a run.
struct MaelstromVerdict {
  /// A part of the analysis that failed.
  struct Failure {
    /// The part's name: `workload`, `perf`; empty if all of it failed.
    let part: String
    let reason: String
  }

  /// The verdict on the whole run.
  private(set) var overall: Verdict = .unknown
  /// The verdict of the workload's checker.
  private(set) var workload: Verdict?
  /// The other checkers that found the run invalid, such as `stats` and `availability`.
  private(set) var failedCheckers: [String] = []
  /// The names of the anomalies that the workload's checker found.
  private(set) var anomalies: [String] = []
  private(set) var failures: [Failure] = []
  /// How many operations completed.
  private(set) var operationCount: Int?

  init(_ text: RawSpan) throws(DataError) {
    var hasVerdict: Bool = false
    var scanner = EDNScanner(text)
    try scanner.beginMap()
    while let name = try scanner.nextName() {
      let name = Self.text(name, text)
      let value = try scanner.skipValue()
      switch name {
      case "valid?":
        overall = Self.verdict(value, text)
        hasVerdict = true
      case "error": failures.append(Failure(part: "", reason: Self.reason(value, text)))
      default: try readPart(name, text.extracting(value))
      }
    }
    guard hasVerdict else { throw .malformed }
  }

  private mutating func readPart(_ part: String, _ text: RawSpan) throws(DataError) {
    guard text.byteCount > 0, text.byte(at: 0) == UInt8(ascii: "{") else { return }
    var scanner = EDNScanner(text)
    try scanner.beginMap()
    while let name = try scanner.nextName() {
      let name = Self.text(name, text)
      let value = try scanner.skipValue()
      switch name {
      case "valid?":
        let verdict = Self.verdict(value, text)
        if part == "workload" { workload = verdict }
        if part != "workload", verdict == .invalid { failedCheckers.append(PrintableText.of(part)) }
      case "error": failures.append(Failure(part: part, reason: Self.reason(value, text)))
      case "count" where part == "stats": operationCount = Int(Self.text(value, text))
      case "anomaly-types", "bad-error-types":
        anomalies += Self.text(value, text).split { " ():[]#{},\n".contains($0) }
          .filter { $0 != "nil" }.map { PrintableText.of(String($0), byteCountMax: 60) }
      default:
        // The results of the gnuplot graphs are nested inside `perf`.
        if part == "perf" { try readPart(part, text.extracting(value)) }
      }
    }
  }

  /// The most useful line of an error: a missing program, or else the innermost exception's
  /// message.
  private static func reason(_ error: Range<Int>, _ text: RawSpan) -> String {
    let messages = (try? messages(text.extracting(error))) ?? []
    let message =
      messages.first { $0.contains("Cannot run program") } ?? messages.last
      ?? Self.text(error, text)
    // Up to Maelstrom 0.2.3, the error is a string with the stack trace.
    let text: Substring = message.dropFirst(messages.isEmpty && message.hasPrefix("\"") ? 1 : 0)
    let line: Substring = text.replacing("\\n", with: "\n").split(separator: "\n").first ?? ""
    return PrintableText.of(line.replacing("\\\"", with: "\"").utf8, byteCountMax: 300)
  }

  /// The messages of the exceptions in `{:via [{:type …, :message "…"} …] …}`, the outermost first.
  ///
  /// An exception without a message is represented by its type.
  private static func messages(_ error: RawSpan) throws(DataError) -> [String] {
    var messages: [String] = []
    var scanner = EDNScanner(error)
    try scanner.beginMap()
    while let name = try scanner.nextName() {
      guard Self.text(name, error) == "via", try scanner.next() == UInt8(ascii: "[") else {
        try scanner.skipValue()
        continue
      }
      scanner.position += 1
      while try scanner.next() != UInt8(ascii: "]") {
        try scanner.beginMap()
        var exception: (type: String, message: String?) = ("", nil)
        while let name = try scanner.nextName() {
          let value = try scanner.skipValue()
          switch Self.text(name, error) {
          case "type": exception.type = Self.text(value, error)
          case "message": exception.message = Self.text(value.dropFirst().dropLast(), error)
          default: break
          }
        }
        messages.append(exception.message ?? exception.type)
      }
      return messages
    }
    return messages
  }

  /// Converts a value of `:valid?`.
  private static func verdict(_ range: Range<Int>, _ text: RawSpan) -> Verdict {
    let word: String = Self.text(range, text)
    return word == "true" ? .valid : word == "false" ? .invalid : .unknown
  }

  private static func text(_ range: Range<Int>, _ text: RawSpan) -> String {
    let text = String(decoding: text.extracting(range).copy, as: UTF8.self)
    return text.first == ":" ? String(text.dropFirst()) : text
  }
}
