import FastJSON
import TestSupport
import Testing

/// Integers of every width are parsed up to their limits, and rejected beyond them.
@Suite struct JSONScannerNumbersTests {
  private func check<T: FixedWidthInteger>(_ text: String, as type: T.Type) {
    let bytes = Array(text.utf8)
    let read = reading(bytes) { scanner throws(JSONError) in try scanner.integer(as: type) }
    #expect(read == NaiveJSON.integer(bytes, as: type), "\(text) as \(type)")
  }

  private func checkEveryWidth(_ text: String) {
    check(text, as: Int8.self)
    check(text, as: UInt8.self)
    check(text, as: Int16.self)
    check(text, as: UInt16.self)
    check(text, as: Int32.self)
    check(text, as: UInt32.self)
    check(text, as: Int64.self)
    check(text, as: UInt64.self)
    check(text, as: Int128.self)
    check(text, as: UInt128.self)
  }

  @Test func integersAreReadUpToTheLimitsOfEveryWidth() {
    func around(_ limit: Int128) -> [String] {
      (-2...2).map { "\(limit + Int128($0))" }
    }
    let limits: [Int128] = [
      0, 127, -128, 255, 32767, -32768, 65535, 2_147_483_647, -2_147_483_648, 4_294_967_295,
      9_223_372_036_854_775_807, -9_223_372_036_854_775_808, 18_446_744_073_709_551_615,
      9_999_999, 10_000_000, 99_999_999, 100_000_000, 9_999_999_999_999_999,
    ]
    for text in limits.flatMap(around) { checkEveryWidth(text) }
    for text in [
      "\(Int128.max)", "\(Int128.min)", "\(UInt128.max)", "170141183460469231731687303715884105728",
      "-170141183460469231731687303715884105729", "340282366920938463463374607431768211456", "-0",
      "0",
      String(repeating: "9", count: 60),
    ] {
      checkEveryWidth(text)
    }
  }

  @Test func integersOfEveryLengthAgreeWithTheNaiveTwin() {
    var generator = SeededGenerator()
    for count in 1...45 {
      for _ in 0..<20 {
        let digits = generator.digits(count)
        for text in [digits, "-" + digits] {
          check(text, as: Int64.self)
          check(text, as: UInt64.self)
          check(text, as: Int32.self)
          check(text, as: UInt8.self)
          for ending in [
            ".5", ".0", "e3", "E3", "e+3", ".", "e", "x", " ", ",", "\"", "\u{0}",
          ] {
            check(text + ending, as: Int64.self)
          }
        }
      }
    }
  }

  @Test(arguments: [
    ("1.0", "expectedInteger@1"), ("12345678.5", "expectedInteger@8"), ("1e2", "expectedInteger@1"),
    ("1E2", "expectedInteger@1"), ("-1.5", "expectedInteger@2"), ("01", "leadingZero@1"),
    ("-", "unexpectedEnd@1"), ("-a", "expectedDigit@1"), ("1.", "unexpectedEnd@2"),
    ("9223372036854775808", "numberOutOfRange@0"), (" -9223372036854775809", "numberOutOfRange@1"),
    ("-0", "0"), ("0", "0"), ("  7", "7"), ("9223372036854775807", "9223372036854775807"),
    ("-9223372036854775808", "-9223372036854775808"),
  ])
  func onlyIntegersInRangeAreAccepted(text: String, expected: String) {
    #expect(outcome(of: [.integer], on: text) == expected)
  }

  @Test func integersStopAtTheirLastDigit() {
    for text in ["1", "1234567", "12345678", "123456789", "-1", "12345678901234567"] {
      for ending in ["", ",", "]", "}", " ", "x", ":", "/"] {
        let position = reading(text + ending) { scanner throws(JSONError) in
          _ = try scanner.integer()
          return scanner.position
        }
        #expect(position == .success(text.utf8.count), "\(text + ending)")
      }
    }
  }
}
