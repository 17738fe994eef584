import CommandOptions

/// The options of all challenges; `Challenge.all` says which challenge has which.
struct Options: Equatable, Sendable {
  /// Milliseconds for which news is gathered before it is passed on; nil: as the challenge has it.
  var window: Int?
}

extension Option<Options> {
  /// How long news is gathered, if that may be chosen.
  static func window(default window: Int) -> Option {
    value(
      "--window", "MS", OptionSection("Options"),
      [
        "milliseconds for which news is gathered before it is passed",
        "on: longer ones take fewer messages (default \(window))",
      ],
      .integer(1...60_000, of: "milliseconds"), \.window)
  }
}
