import MKLibc
import TestSupport
import Testing

@testable import FastJSON

/// Parsed doubles have the same bits as those of the C library.
@Suite struct JSONScannerDoublesTests {
  /// Checks a number at the end of the input, and followed by enough bytes for a vector load.
  private func checkDouble(_ text: String) {
    for text in [text, text + ",1234567890123456789"] { checkDouble(Array(text.utf8)) }
  }

  private func checkDouble(_ bytes: [UInt8]) {
    let read = reading(bytes) { scanner throws(JSONError) in try scanner.double().bitPattern }
    #expect(read == NaiveJSON.double(bytes), "\(String(decoding: bytes, as: UTF8.self))")
  }

  /// The digit counts lie around the word size, and around the limits of each parsing path.
  @Test func numbersOfEveryShapeAreTheNearestDoubles() {
    var generator = SeededGenerator()
    for integerDigitCount in 1...20 {
      for fractionCount in 0...20 {
        let whole =
          integerDigitCount == 1
          ? "0"
          : "\(Int.random(in: 1...9, using: &generator))\(generator.digits(integerDigitCount - 1))"
        let fraction = fractionCount == 0 ? "" : ".\(generator.digits(fractionCount))"
        let exponent = [
          "", "e\(Int.random(in: -30...30, using: &generator))", "E+0\(fractionCount)",
        ]
        for exponent in exponent {
          checkDouble(whole + fraction + exponent)
          checkDouble("-" + whole + fraction + exponent)
        }
      }
    }
  }

  @Test(arguments: [
    "9007199254740992", "9007199254740993", "9007199254740993.0", "900719925474099.3",
    "9007199254740992e22", "9007199254740993e1", "18446744073709551615", "18446744073709551616",
    "9999999999999999999", "99999999999999999999", "1e22", "1e23", "1e-22", "1e-23", "0e999",
    "0e1000",
    "0.00000000000000000001", "123456789.0123456789", "-0", "-0.0", "-0e5",
    "0", "1", "-1", "0.0", "0.1", "0.5", "8.5", "1E5", "1e+5", "1e-5", "5e-324", "1e-400",
    "-1e-400", "-12.25e-2", "123456789.123456789", "1.797693134862315807e308",
    "1e0000000000000000000000001", "9007199254740992.99999999999999999999",
    "100000000000000000000000000000000000000000",
    "17976931348623158079372897140530341507993413271003782e257",
    "0.1000000000000000055511151231257827021181583404541015625",
    "0.000000000000000000000000000000000000000000000000000000000001e60",
    // Beyond the largest double.
    "1e309", "-1e309", "1e400", "-1e+9999", "1e99999999999999",
    // These would wrap around to 1 in 64-bit arithmetic.
    "1e18446744073709551617", "1e-18446744073709551617", "18446744073709551617",
  ])
  func numbersAtTheLimitsAreTheNearestDoubles(_ text: String) {
    checkDouble(text)
  }

  @Test func doublesAgreeWithTheCLibrary() {
    var random = RandomText()
    for _ in 0..<Effort.rounds(2_500) {
      checkDouble(String(decoding: random.numberText(), as: UTF8.self))
    }
    for _ in 0..<Effort.rounds(2_500) {
      let value = Double(bitPattern: random.generator.next())
      if value.isFinite { checkDouble("\(value)") }
    }
  }

  @Test(arguments: [
    ("", "unexpectedEnd@0"), ("x", "expectedNumber@0"), ("\"1\"", "expectedNumber@0"),
    ("1.", "unexpectedEnd@2"), ("01", "leadingZero@1"), ("1e", "unexpectedEnd@2"),
    ("NaN", "expectedNumber@0"), (".5", "expectedNumber@0"), (" 2", "2.0"),
  ])
  func invalidDoublesAreRejected(text: String, expected: String) {
    #expect(outcome(of: [.double], on: text) == expected)
  }

  @Test func everyByteAfterADigitFollowsTheGrammar() {
    for text in ["0", "7", "12345678", "-3", "0.5", "1.25e3", "2e-1"] {
      for byte in UInt8.min...UInt8.max {
        for position in 0...text.utf8.count {
          var bytes = Array(text.utf8)
          bytes.insert(byte, at: position)
          // The naive twin does not skip leading whitespace.
          guard let first = bytes.first, ![0x20, 0x09, 0x0A, 0x0D].contains(first) else { continue }
          checkDouble(bytes)
          checkDouble(bytes + Array(repeating: ASCII.comma, count: 16))
        }
      }
    }
  }

  /// Covers random sequences of the bytes that occur in numbers.
  @Test func validAndInvalidNumbersAgreeWithTheNaiveTwin() {
    var generator = SeededGenerator()
    for _ in 0..<Effort.rounds(20_000) {
      let letters = Array((Bool.random(using: &generator) ? "0123456789.-" : "0019.-+eE,").utf8)
      let count = Int.random(in: 1...20, using: &generator)
      let text = (0..<count).map { _ in letters.randomElement(using: &generator) ?? ASCII.zero }
      checkDouble(text + Array(repeating: ASCII.comma, count: 16))
    }
  }

  @Test func commonNumbersTakeTheFastPath() {
    let comma = String(repeating: ",", count: 16)
    for text in [
      "0", "-0", "17", "-122.419416", "123456789012345", "0.123456789", "-1234567.123456789012",
      "-0.5", "123456789.123456789", "0.1234567890123456", "-118.26539353267071",
      "1.5e3", "1.5E-3", "1e23", "5e-324", "179769313486231e294", "123456789012345.6",
    ] {
      // The number is either at the start of the input or preceded by other bytes.
      for before in ["", comma] {
        let bytes = Array((before + text + comma).utf8)
        var scanner = JSONScanner(bytes.span.bytes, from: before.utf8.count)
        #expect(scanner.fastDouble()?.bitPattern == Double(text)?.bitPattern, "\(text)")
        #expect(scanner.position == before.utf8.count + text.utf8.count)
      }
    }
    #if arch(x86_64) && !PORTABLE
      for text in [
        "1234567890123456", "505874000123456789", "-999999999999999999", "-122.41941550000001",
        "-1234567.123456789012", "999.9999999999999999", "505874000123456789e-9",
      ] {
        let bytes = Array((comma + text + comma).utf8)
        var scanner = JSONScanner(bytes.span.bytes, from: 16)
        #expect(scanner.fastDouble()?.bitPattern == Double(text)?.bitPattern, "\(text)")
      }
    #endif
    for text in [
      "-", "-.5", "01", "-01", "1.", "1..5", "1e", "1e+", "1e309", "1.e5", "012345678",
      "1234567.1234567890123", "0.12345678901234567890",
    ] {
      let bytes = Array((text + comma).utf8)
      var scanner = JSONScanner(bytes.span.bytes)
      #expect(scanner.fastDouble() == nil, "\(text)")
      #expect(scanner.position == 0)
    }
  }

  /// Covers valid and corrupted numbers of all lengths, in the middle of the input and at both
  /// ends.
  @Test func theVectorWordAndScalarPathsAgree() {
    let memory = GuardedMemory()
    var random = RandomText()
    var fastPathCount = 0
    for _ in 0..<Effort.fullRounds(20_000) {
      let number = random.numberText()
      let before = Int.random(in: 0...20, using: &random.generator)
      let after = Int.random(in: 0...40, using: &random.generator)
      let text =
        Array(repeating: ASCII.nine, count: before)
        + (random.generator.oneIn(3) ? [number[0]] + random.mutated(number).dropFirst() : number)
        + (0..<after).map { _ in random.generator.pick([ASCII.comma, ASCII.e, ASCII.point, 0xFF]) }
      memory.withTextAtEnd(text) { bytes in
        var scanner = JSONScanner(bytes, from: before)
        let value = scanner.fastDouble()
        var twin = JSONScanner(bytes, from: before)
        // The SWAR path declines every number that the vector path declines.
        let byWords = twin.doubleByWords()
        let expected = value == nil ? byWords : byWords ?? twin.longDouble()
        #expect(value?.bitPattern == expected?.bitPattern, "\(text) from \(before)")
        #expect(scanner.position == twin.position)
        if value != nil { fastPathCount += 1 }
      }
    }
    #expect(fastPathCount > 5_000)
  }

  /// Returns the result of `longDouble` alone, without the other parsing paths.
  private func longDouble(_ text: String) -> Double? {
    let bytes = Array(text.utf8)
    var scanner = JSONScanner(bytes.span.bytes)
    let value = scanner.longDouble()
    #expect(scanner.position == (value == nil ? 0 : bytes.count))
    return value
  }

  @Test func longDoubleHandlesNearlyAllNumbers() {
    for text in [
      "0", "17", "-122.419416", "1.5e3", "505874000123456789", "1e23", "3.25e-10", "5e-324",
      "1e-400",
      "12345678901234567890", "0.00001234567890123456789", "3.14159265358979323846264338327950288",
    ] {
      #expect(longDouble(text)?.bitPattern == strtod(text, nil).bitPattern, "\(text)")
    }
    for text in ["01", "1.", "-", "e5", "1e", "1e309", "-1e400"] {
      #expect(longDouble(text) == nil, "\(text)")
    }
  }

  /// A number exactly halfway between two doubles rounds to the even one; its neighbours round to
  /// the nearer.
  ///
  /// Such a number is an odd 54-bit integer times a power of two. The test writes it exactly, as an
  /// integer of up to 128 bits times a power of ten.
  @Test func halfwayCasesRoundToEven() {
    var generator = SeededGenerator()
    var powerOfFive: UInt128 = 1
    for exponent in 0...31 {
      for _ in 0..<Effort.rounds(30) {
        let odd = UInt128(generator.next() >> 10 | 1 << 53 | 1)
        for (digits, end) in [
          (odd << UInt128(2 * exponent), ""), (odd * powerOfFive, "e-\(exponent)"),
        ] {
          for digits in [digits - 1, digits, digits + 1] {
            checkDouble("\(digits)\(end)")
            checkDouble("\(digits).00000000000000000000\(end)")
            checkDouble("\(digits).00000000000000000001\(end)")
          }
        }
      }
      powerOfFive *= 5
    }
  }

  /// Other parsers have rounded these numbers incorrectly.
  @Test(arguments: [
    "2.2250738585072011e-308", "2.2250738585072012e-308", "2.2250738585072014e-308",
    "4.9406564584124654e-324", "2.4703282292062327e-324", "2.4703282292062328e-324", "2e-324",
    "1.7976931348623157e308", "1.7976931348623158e308", "1.7976931348623159e308", "1e308",
    "1.8e308",
    "9007199254740993", "9007199254740993.000000000000000000000000000000000000001",
    "6929495644600919.5", "3.237883913302901e200", "8.511030020275656e-63",
    "6.631236846766476e-291",
    "7.2057594037927933e16", "9214843084008499",
    "0.500000000000000166533453693773481063544750213623046875",
    "1.00000000000000011102230246251565404236316680908203125",
    "1.00000000000000011102230246251565404236316680908203124",
    "1.00000000000000011102230246251565404236316680908203126",
    "0.000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000001",
    "100000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000",
  ])
  func numbersKnownToBeHardAreTheNearestDoubles(_ text: String) {
    checkDouble(text)
  }
}
