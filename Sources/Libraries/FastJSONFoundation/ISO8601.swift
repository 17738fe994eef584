// Dates in the form 2026-03-14T12:34:56Z.
//
// Foundation converts these through `Calendar`, which takes longer than the rest of a typical record. The fast paths
// here handle whole seconds in UTC from 1970 to 9999, and leave every other date and string to Foundation.
//
// Years are counted from March, so that a leap day is the last day of its year and the lengths of the other months
// follow the pattern 31, 30, 31, 30, 31: month m then begins on day (153 m + 2) / 5.

#if canImport(FoundationEssentials)
  import FoundationEssentials
#else
  import Foundation
#endif

/// Converts between dates and the strings of Foundation's `iso8601` strategy.
enum ISO8601 {
  private static let pattern: [UInt8] = Array("0000-00-00T00:00:00Z".utf8)
  private static let secondsPerDay: Int = 86_400
  /// The days from 1 March of the year 0 to 1 January 1970.
  private static let epochDay: Int = 719_468
  /// The seconds from 1970 to the year 10000.
  private static let secondsMax: Double = 253_402_300_800

  /// Parses a date, or returns nil if it is not valid.
  static func date(_ text: String) -> Date? {
    guard let seconds = seconds(in: text) else { return try? Date.ISO8601FormatStyle().parse(text) }
    return Date(timeIntervalSince1970: Double(seconds))
  }

  /// Formats a date, without fractions of a second.
  static func text(of date: Date) -> String {
    let interval: Double = date.timeIntervalSince1970
    // Just below a whole second the result depends on how Foundation rounds.
    guard interval >= 0, interval < secondsMax, interval - Double(Int(interval)) < 0.999 else {
      return date.formatted(.iso8601)
    }
    let (days, time): (Int, Int) = Int(interval).quotientAndRemainder(dividingBy: secondsPerDay)
    let day: Int = days + epochDay
    // No year is longer than the average by enough to put the estimate more than one year too high.
    var year: Int = (day + 2) * 400 / 146_097
    if firstDay(ofYear: year) > day { year -= 1 }
    let dayOfYear: Int = day - firstDay(ofYear: year)
    let month: Int = (5 * dayOfYear + 2) / 153

    var bytes: [UInt8] = pattern
    func write(_ value: Int, at position: Int) {
      bytes[position] += UInt8(value / 10)
      bytes[position + 1] += UInt8(value % 10)
    }
    if month >= 10 { year += 1 }
    write(year / 100, at: 0)
    write(year % 100, at: 2)
    write((month + 2) % 12 + 1, at: 5)
    write(dayOfYear - firstDay(ofMonth: month) + 1, at: 8)
    write(time / 3600, at: 11)
    write(time / 60 % 60, at: 14)
    write(time % 60, at: 17)
    return String(decoding: bytes, as: UTF8.self)
  }

  /// The seconds since 1970 of a string that follows `pattern` and whose fields are in range.
  private static func seconds(in text: String) -> Int? {
    let bytes: Span<UInt8> = text.utf8Span.span
    guard bytes.count == pattern.count else { return nil }
    for (position, expected) in pattern.enumerated() {
      let excessMax: UInt8 = expected == UInt8(ascii: "0") ? 9 : 0
      guard bytes[position] &- expected <= excessMax else { return nil }
    }
    func read(at position: Int) -> Int {
      Int(bytes[position] & 0xF) * 10 + Int(bytes[position + 1] & 0xF)
    }
    let year: Int = read(at: 0) * 100 + read(at: 2)
    let (month, day): (Int, Int) = (read(at: 5), read(at: 8))
    let (hour, minute, second): (Int, Int, Int) = (read(at: 11), read(at: 14), read(at: 17))
    guard year >= 1970, (1...12).contains(month), day >= 1, hour < 24, minute < 60, second < 60
    else { return nil }
    let days: Int = firstDay(year: year, month: month) + day - 1
    guard days < firstDay(year: year, month: month + 1) else { return nil }
    return (days - epochDay) * secondsPerDay + hour * 3600 + minute * 60 + second
  }

  /// The first day of a calendar month, counted from 1 March of the year 0; month 13 is the next January.
  private static func firstDay(year: Int, month: Int) -> Int {
    month <= 2
      ? firstDay(ofYear: year - 1) + firstDay(ofMonth: month + 9)
      : firstDay(ofYear: year) + firstDay(ofMonth: month - 3)
  }

  private static func firstDay(ofYear year: Int) -> Int {
    365 * year + year / 4 - year / 100 + year / 400
  }

  private static func firstDay(ofMonth month: Int) -> Int { (153 * month + 2) / 5 }
}
