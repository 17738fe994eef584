import MKCommandOptions
import MKDriving
import MKPlatform

extension Assertion {
  /// Parses a condition.
  ///
  /// The grammar is `[kind.]metric operator number[unit]`, and spaces are ignored. The kind is one of the
  /// workload's operations, such as send, and applies to latencies. The unit of a time is ns, us, ms or s,
  /// and that of a size is B, kB, MB or GB.
  ///
  /// - Throws: `UsageError` that names the invalid part.
  init(parsing text: String) throws(UsageError) {
    let compact = text.filter { $0 != " " }
    guard let start = compact.firstIndex(where: { "<>=".contains($0) }) else {
      throw UsageError(message: "\(Self.option(text)) has no <, <=, >, >= or ==")
    }
    let rest = compact[start...]
    let sign = rest.prefix(while: { "<>=".contains($0) })
    guard let comparison = Comparison(rawValue: sign == "=" ? "==" : String(sign)) else {
      throw UsageError(message: "\(Self.option(text)): \(sign) is not a comparison")
    }
    let metric = try Self.metric(String(compact[..<start]), in: text)
    let bound = try Self.bound(rest.dropFirst(sign.count), for: metric, in: text)
    self.init(text: text, metric: metric, comparison: comparison, bound: bound)
  }

  /// The option as it appears in error messages.
  static func option(_ text: String) -> String { "--assert \"\(PrintableText.of(text))\"" }

  private static func metric(_ name: String, in text: String) throws(UsageError) -> Metric {
    switch name {
    case "rate": return .rate
    case "availability": return .availability
    case "errors": return .errors
    case "messages-per-op": return .messagesPerOperation
    case "memory": return .memory
    default: break
    }
    let parts = name.split(separator: ".", maxSplits: 1)
    var kind: String?
    var quantileName = Substring(name)
    if parts.count == 2, WorkloadName.allKindNames.contains(String(parts[0])) {
      kind = String(parts[0])
      quantileName = parts[1]
    }
    if parts.count == 2, parts[0] == "stable", let quantile = quantile(parts[1]) {
      return .stableLatency(quantile: quantile)
    }
    guard let quantile = quantile(quantileName) else {
      throw UsageError(
        message:
          "\(option(text)): \(PrintableText.of(name)) is not one of p50, p90, p99, p99.9, max (also as "
          + "send.p99), rate, availability, errors, messages-per-op, memory, stable.p50, stable.max"
      )
    }
    return .latency(kind: kind, quantile: quantile)
  }

  /// Parses `max`, or `p` followed by a percentage above 0 and up to 100.
  private static func quantile(_ name: Substring) -> Double? {
    if name == "max" { return 1 }
    guard name.first == "p", let percent = Double(name.dropFirst()), percent > 0, percent <= 100
    else { return nil }
    return percent / 100
  }

  private static func bound(
    _ text: Substring, for metric: Metric, in condition: String
  ) throws(UsageError) -> Double {
    let digits = text.prefix(while: { $0.isNumber || $0 == "." })
    let unit = String(text.dropFirst(digits.count))
    let units: [String: Double] =
      switch metric {
      case .latency, .stableLatency: ["ns": 1, "us": 1e3, "µs": 1e3, "ms": 1e6, "s": 1e9]
      case .memory: ["B": 1, "kB": 1e3, "MB": 1e6, "GB": 1e9]
      default: ["": 1]
      }
    guard let number = Double(digits) else {
      throw UsageError(message: "\(option(condition)) has no number to compare with")
    }
    guard let scale = units[unit] else {
      let known = units.sorted { $0.value < $1.value }.map(\.key).filter { !$0.isEmpty }
      throw UsageError(
        message: known.isEmpty
          ? "\(option(condition)) takes a number without a unit"
          : "\(option(condition)) needs a unit: \(known.joined(separator: ", "))")
    }
    return number * scale
  }
}
