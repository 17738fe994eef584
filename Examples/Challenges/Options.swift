import MKCommandOptions

/// The options of all challenges; `Challenge.all` defines which challenge accepts which.
struct Options: Equatable, Sendable {
  /// The batching window in milliseconds; nil selects the challenge's default.
  var window: Int?
}

extension Option<Options> {
  /// Returns the `--window` option with this default.
  static func window(default window: Int) -> Option {
    value(
      "--window", "MS", OptionSection("Options"),
      "how long updates are batched; a longer window needs fewer messages (default: \(window))",
      .integer(1...60_000, of: "milliseconds"), \.window)
  }
}
