/// An integer that is written with a fraction or an exponent, such as `1.0`, `12e3` or `1500e-2`.
///
/// It is evaluated on its decimal digits, so nothing is rounded.
struct ExactInteger {
  /// The sign and the significant digits, without leading or trailing zeros; empty for zero.
  private var digits: String = ""
  /// How many zeros follow them.
  private var zeroCount: Int = 0

  /// Parses a valid JSON number (RFC 8259 §6); returns nil if its value is not an integer.
  init?(_ number: String) {
    let parts: [Substring] = number.split { $0 == "e" || $0 == "E" }
    let all: Substring = parts[0].filter(\.isNumber).drop { $0 == "0" }
    guard let last: String.Index = all.lastIndex(where: { $0 != "0" }) else { return }
    let fractionCount: Int = parts[0].drop { $0 != "." }.dropFirst().count
    // An exponent is clamped to more than the length of any document.
    let limit: Int = 1 << 40
    let exponent: Int =
      parts.count == 1 ? 0 : Int(parts[1]) ?? (parts[1].first == "-" ? -limit : limit)
    digits = (number.first == "-" ? "-" : "") + all[...last]
    zeroCount = max(-limit, min(exponent, limit)) - fractionCount + all[last...].count - 1
    guard zeroCount >= 0 else { return nil }
  }

  /// Returns the number as a `T`, or nil if it does not fit.
  func value<T: FixedWidthInteger>(as type: T.Type) -> T? {
    guard !digits.isEmpty else { return 0 }
    return zeroCount > T.bitWidth ? nil : T(digits + String(repeating: "0", count: zeroCount))
  }
}
