import Testing

@testable import FastJSON

/// Checks the table of powers of ten with arbitrary-precision arithmetic.
@Suite struct PowersOfTenTests {
  /// An integer; the lowest 32 bits come first.
  private struct LongNumber {
    var words: [UInt32] = [1]

    mutating func multiplyByTen() {
      var carry: UInt64 = 0
      for index in words.indices {
        let product = UInt64(words[index]) * 10 + carry
        words[index] = UInt32(truncatingIfNeeded: product)
        carry = product >> 32
      }
      if carry > 0 { words.append(UInt32(carry)) }
    }

    var bitCount: Int { words.count * 32 - (words.last?.leadingZeroBitCount ?? 0) }

    func bit(_ index: Int) -> UInt128 {
      index < 0 ? 0 : UInt128(words[index / 32] >> UInt32(index % 32) & 1)
    }

    /// The 128 leading bits, with zeros after a number that has fewer.
    var leadingBits: UInt128 {
      (1...128).reduce(0) { $0 << 1 | bit(bitCount - $1) }
    }

    /// The 128 leading bits of 1 divided by the number, by long division.
    var leadingBitsOfReciprocal: UInt128 {
      var rest = LongNumber(words: words.map { _ in 0 } + [0])
      rest.words[0] = 1
      var quotient: UInt128 = 0
      while quotient >> 127 == 0 {
        rest.double()
        let isLarger = rest.subtractIfLarger(words + [0])
        quotient = quotient << 1 | (isLarger ? 1 : 0)
      }
      return quotient
    }

    private mutating func double() {
      var carry: UInt32 = 0
      for index in words.indices {
        (words[index], carry) = (words[index] << 1 | carry, words[index] >> 31)
      }
    }

    private mutating func subtractIfLarger(_ other: [UInt32]) -> Bool {
      var difference = words
      var borrow: Int64 = 0
      for index in words.indices {
        let value = Int64(words[index]) - Int64(other[index]) - borrow
        difference[index] = UInt32(truncatingIfNeeded: value)
        borrow = value < 0 ? 1 : 0
      }
      if borrow == 0 { words = difference }
      return borrow == 0
    }
  }

  @Test func everyPowerHasItsLeadingBits() {
    var power = LongNumber()
    for exponent in 0...342 {
      if exponent <= 324 {
        #expect(PowersOfTen.leadingBits(exponent) == power.leadingBits, "\(exponent)")
        #expect(PowersOfTen.binaryExponent(exponent) == power.bitCount - 1, "\(exponent)")
      }
      if exponent > 0 {
        let reciprocal = power.leadingBitsOfReciprocal + 1
        #expect(PowersOfTen.leadingBits(-exponent) == reciprocal, "\(-exponent)")
        #expect(PowersOfTen.binaryExponent(-exponent) == -power.bitCount, "\(-exponent)")
      }
      power.multiplyByTen()
    }
  }
}
