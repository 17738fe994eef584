import MKExplaining

/// The wording that all warnings share.
enum Warning {
  /// Returns a warning as it is printed.
  static func labelled(_ text: String) -> String { "warning: \(text)" }

  /// Returns the sentences about doubtful failures, and which run would decide, if there is one.
  static func doubtful(_ text: String, decidedBy run: String?) -> String {
    guard let run else { return text }
    return "\(text) \(run) would show whether this is a bug."
  }

  /// `1 warning`, for the last line of the output.
  static func counted(_ count: Int) -> String { Quantity.counted(count, "warning") }

  /// Returns the last line for a valid run with warnings; `nil` for any other, which is no all-clear anyway.
  static func closingLine(after verdict: Verdict, count: Int) -> String? {
    verdict == .valid && count > 0 ? "the run is valid, with \(counted(count))" : nil
  }
}
