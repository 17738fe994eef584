import MKLibc
import TestSupport
import Testing

@testable import FastJSON

/// Doubles are formatted as by the standard library, and both the scanner and the C library parse
/// them back exactly.
@Suite struct ShortestDecimalTests {
  /// Checks a number and its negative; records no expectation on success, since there are millions.
  private func check(_ value: Double) {
    for value in [value, -value] where value.isFinite {
      let text = emitted { $0.double(value) }
      var scanner = JSONScanner(text.span.bytes)
      let read = try? scanner.double()
      let string = String(decoding: text, as: UTF8.self)
      guard
        read?.bitPattern != value.bitPattern || scanner.position != text.count
          || string != value.description
          || strtod(string, nil).bitPattern != value.bitPattern
      else { continue }
      Issue.record("\(value) is written as \(string), which is read as \(String(describing: read))")
    }
  }

  private func checkWithNeighbours(_ value: Double) {
    for value in [value.nextDown, value, value.nextUp] { check(value) }
  }

  @Test func powersOfTwoAndTheirNeighboursAreWrittenAndReadBack() {
    for exponent in 0...UInt64(2047) {
      checkWithNeighbours(Double(bitPattern: exponent << 52))
      checkWithNeighbours(Double(bitPattern: exponent << 52 | 1 << 51))
    }
  }

  @Test func powersOfTenAndTheirNeighboursAreWrittenAndReadBack() {
    for exponent in -324...308 {
      for digit in 1...9 { checkWithNeighbours(strtod("\(digit)e\(exponent)", nil)) }
    }
  }

  @Test func decimalFractionsOfEveryLengthAreWrittenAndReadBack() {
    var generator = SeededGenerator()
    for digitCount in 0...17 {
      var limit = 1.0
      for _ in 0..<digitCount { limit *= 10 }
      for _ in 0..<100 {
        var value = Double.random(in: 0...limit, using: &generator).rounded()
        for _ in 0...12 {
          checkWithNeighbours(value)
          value /= 10
        }
      }
    }
  }

  /// With `EFFORT=500`, this checks a hundred million numbers.
  @Test func randomBitPatternsAreWrittenAndReadBack() {
    var generator = SeededGenerator()
    for _ in 0..<Effort.rounds(50_000) { check(Double(bitPattern: generator.next())) }
    for _ in 0..<Effort.rounds(10_000) {
      // Random bit patterns rarely yield subnormal numbers or numbers of everyday magnitude.
      check(Double(bitPattern: generator.next() >> UInt64.random(in: 12...63, using: &generator)))
      check(Double.random(in: -180...180, using: &generator))
    }
  }
}
