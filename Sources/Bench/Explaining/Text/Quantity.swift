import Foundation
import MKPlatform

/// Formats figures for display, with three significant digits and a unit, or with grouped digits.
package enum Quantity {
  /// A duration in nanoseconds: `840 ns`, `12.3 µs`, `4.56 ms`, `1.20 s`.
  package static func duration(_ nanoseconds: UInt64) -> String {
    let value = Double(nanoseconds)
    if nanoseconds < 1000 { return "\(nanoseconds) ns" }
    if value < 999_500 { return significant(value / 1e3) + " µs" }
    if value < 999_500_000 { return significant(value / 1e6) + " ms" }
    return significant(value / 1e9) + " s"
  }

  /// A size in bytes: `512 B`, `1.20 MB`.
  ///
  /// The units are powers of 1,000.
  package static func size(_ byteCount: Int) -> String {
    if byteCount < 1000 { return "\(byteCount) B" }
    var value = Double(byteCount)
    for unit in ["kB", "MB", "GB"] {
      value /= 1000
      if value < 999.5 || unit == "GB" { return "\(significant(value)) \(unit)" }
    }
    return "\(byteCount) B"
  }

  /// An integer with thousands separators: `1,234,567`.
  package static func grouped(_ number: Int) -> String {
    var groups: [String] = []
    var rest = number.magnitude
    while rest >= 1000 {
      let group = String(rest % 1000)
      groups.insert(String(repeating: "0", count: 3 - group.count) + group, at: 0)
      rest /= 1000
    }
    groups.insert(String(rest), at: 0)
    return (number < 0 ? "-" : "") + groups.joined(separator: ",")
  }

  /// Truncates a value to an integer, clamping it so that an extreme figure cannot crash the bench.
  package static func clamped(_ value: Double) -> Int {
    if value.isNaN { return 0 }
    return Int(exactly: value.rounded(.towardZero)) ?? (value < 0 ? .min : .max)
  }

  /// An integer in compact form: grouped up to 99,999, then `123 k`, `1.23 M`, `4.56 G`.
  package static func compact(_ number: Int) -> String {
    guard number.magnitude > 99_999 else { return grouped(number) }
    var value = Double(number)
    for unit in ["k", "M", "G", "T"] {
      value /= 1000
      if value.magnitude < 999.5 { return "\(significant(value)) \(unit)" }
    }
    return grouped(number)
  }

  /// A rate per second with grouped digits; a fractional rate below 1,000 is shown exactly.
  package static func rate(_ value: Double) -> String {
    value == value.rounded() || value >= 1000 ? grouped(clamped(value)) : value.exactText
  }

  /// A count with its noun: `1 kill`, `1,200 kills`.
  package static func counted(_ count: Int, _ noun: String) -> String {
    "\(grouped(count)) \(noun)\(count == 1 ? "" : "s")"
  }

  /// How often: `once`, `1,200 times`.
  package static func times(_ count: Int) -> String {
    count == 1 ? "once" : "\(grouped(count)) times"
  }

  /// A share as a percentage: `100 %`, `99.98 %`.
  ///
  /// The result is never rounded up to 100 % or down to 0 %.
  package static func share(_ value: Double) -> String {
    if value == 1 || value == 0 { return value == 1 ? "100 %" : "0 %" }
    return fixed(min(max(value * 100, 0.01), 99.99), digits: 2) + " %"
  }

  /// A number with a fixed count of decimal places.
  package static func fixed(_ value: Double, digits: Int) -> String {
    String(format: "%.\(digits)f", value)
  }

  /// Formats a value between 1 and 1,000 with three significant digits.
  private static func significant(_ value: Double) -> String {
    fixed(value, digits: value < 9.995 ? 2 : value < 99.95 ? 1 : 0)
  }
}
