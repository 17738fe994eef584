import MKExplaining
import MKMaelstromStore
import MKPlatform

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
  let overall: Verdict
  /// The verdict of the workload's checker.
  private(set) var workload: Verdict?
  /// The other checkers that found the run invalid, such as `stats` and `availability`.
  private(set) var failedCheckers: [String] = []
  /// The names of the anomalies that the workload's checker found.
  private(set) var anomalies: [String] = []
  private(set) var failures: [Failure] = []
  /// How many operations completed.
  private(set) var operationCount: Int?

  init(_ results: EDNValue) throws(DataError) {
    let members: [(name: String, value: EDNValue)] = try results.members()
    guard let verdict: EDNValue = members.last(where: { $0.name == "valid?" })?.value else {
      throw .malformed
    }
    overall = Self.verdict(verdict)
    for (name, value) in members {
      if name == "error" { failures.append(Failure(part: "", reason: Self.reason(value))) }
      guard name != "error", value.bytes.first == UInt8(ascii: "{") else { continue }
      for member in try value.members() {
        read(member, of: name)
        // The results of the gnuplot graphs are nested inside `perf`.
        guard name == "perf" else { continue }
        for nested in (try? member.value.members()) ?? [] { read(nested, of: name) }
      }
    }
  }

  private mutating func read(_ member: (name: String, value: EDNValue), of part: String) {
    switch member.name {
    case "valid?" where part == "workload": workload = Self.verdict(member.value)
    case "valid?" where member.value.text == "false": failedCheckers.append(PrintableText.of(part))
    case "error": failures.append(Failure(part: part, reason: Self.reason(member.value)))
    case "count" where part == "stats": operationCount = Int(member.value.text)
    case "anomaly-types", "bad-error-types":
      anomalies += member.value.text.split { " ():[]#{},\n".contains($0) }
        .filter { $0 != "nil" }.map { PrintableText.of(String($0), byteCountMax: 60) }
    default: break
    }
  }

  /// The most useful line of an error: a missing program, or else the innermost exception's message.
  ///
  /// An error is `{:via [{:type …, :message "…"} …] …}`, with the outermost exception first. Up to
  /// Maelstrom 0.2.3, it is a string with the stack trace.
  private static func reason(_ error: EDNValue) -> String {
    let messages: [String] = (error["via"]?.elements ?? []).map { exception in
      exception["message"].map { String($0.text.dropFirst().dropLast()) }
        ?? exception["type"]?.text ?? ""
    }
    let message: String =
      messages.first { $0.contains("Cannot run program") } ?? messages.last
      ?? String(error.text.trimmingPrefix("\""))
    let line: Substring = message.replacing("\\n", with: "\n").split(separator: "\n").first ?? ""
    return PrintableText.of(line.replacing("\\\"", with: "\"").utf8, byteCountMax: 300)
  }

  /// Converts a value of `:valid?`.
  private static func verdict(_ value: EDNValue) -> Verdict {
    value.text == "true" ? .valid : value.text == "false" ? .invalid : .unknown
  }
}
