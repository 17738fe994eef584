import TestSupport
import Testing

@testable import FastJSON

/// Covers integers of every width and non-finite doubles.
///
/// `ShortestDecimalTests` covers finite doubles.
@Suite struct JSONEmitterNumbersTests {
  private func check<T: FixedWidthInteger>(_ value: T) {
    #expect(emittedText { $0.integer(value) } == "\(value)")
  }

  @Test func integersAreEmittedAtTheLimitsOfEveryWidth() {
    func limits<T: FixedWidthInteger>(_ type: T.Type) {
      for value in [T.min, T.min + 1, T.max, T.max - 1, 0, 1] { check(value) }
    }
    limits(Int8.self)
    limits(UInt8.self)
    limits(Int16.self)
    limits(UInt16.self)
    limits(Int32.self)
    limits(UInt32.self)
    limits(Int64.self)
    limits(UInt64.self)
    limits(Int128.self)
    limits(UInt128.self)
    limits(Int.self)
    check(Int64(-1))
  }

  @Test func integersAroundEveryPowerOfTenAreEmitted() {
    var power: Int64 = 1
    while power < Int64.max / 10 {
      for value in [power - 1, power, power + 1, power * 9 + 1, power / 2] {
        check(value)
        check(-value)
      }
      power *= 10
    }
  }

  @Test func randomIntegersAreEmitted() {
    var generator = SeededGenerator()
    for _ in 0..<5_000 {
      let shift = UInt64.random(in: 0..<64, using: &generator)
      check(Int64(bitPattern: generator.next()) >> shift)
      check(generator.next() >> shift)
    }
  }

  /// `eightDigits` divides by multiplying.
  ///
  /// This checks every four-digit value in both halves of the word.
  @Test func eightDigitsAreExact() {
    for value in UInt64(0)..<10_000 {
      for whole in [value, value * 10_000, value * 10_000 + 9_999] {
        let digits = Word.eightDigits(whole)
        var rest = whole
        for position in (0..<8).reversed() {
          let digit = digits >> UInt64(position * 8) & 0xFF
          if digit != rest % 10 { Issue.record("\(whole)") }
          rest /= 10
        }
      }
    }
  }

  @Test func nonFiniteDoublesAreEmittedAsNull() {
    let text = emittedText { emitter in
      emitter.beginArray()
      for value in [Double.nan, .infinity, -.infinity, .signalingNaN] { emitter.double(value) }
      emitter.endArray()
    }
    #expect(text == "[null,null,null,null]")
  }
}
