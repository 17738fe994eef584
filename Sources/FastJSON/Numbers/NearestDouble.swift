// The Eisel-Lemire algorithm: the double nearest to digits × 10ⁿ, for up to nineteen digits (after D. Lemire,
// "Number Parsing at a Gigabyte per Second", 2021). N. Mushtak and D. Lemire prove that it needs no fallback
// in "Fast Number Parsing Without Fallback", 2023.
//
//     digits          up to 64 bits, moved up until the highest is set
//     × 10ⁿ           its 64 leading bits, and the next 64 only if they could change the result
//     = product       of its leading bits 53 are the double's, and the next one tells how to round
//
// Exactness matters only if the product lies halfway between two doubles. Digits × 10ⁿ can do so only for
// small n, for which the product is exact.

extension Double {
  /// The double nearest to `digits` × 10 to the power of `exponent`; infinity beyond the largest.
  @inline(__always)
  init(nearestTo digits: UInt64, timesTenToThe exponent: Int) {
    guard digits != 0, exponent >= -342 else {
      self = 0
      return
    }
    guard exponent <= 308 else {
      self = .infinity
      return
    }
    let leadingZeros = digits.leadingZeroBitCount
    let factor = digits &<< UInt64(truncatingIfNeeded: leadingZeros)
    let power = PowersOfTen.leadingBits(exponent)
    var product = factor.multipliedFullWidth(by: UInt64(truncatingIfNeeded: power &>> 64))
    if product.high & 0x1FF == 0x1FF {
      // The truncated low bits could carry into the significant ones.
      let rest = factor.multipliedFullWidth(by: UInt64(truncatingIfNeeded: power)).high
      let (low, carry) = product.low.addingReportingOverflow(rest)
      product = (product.high &+ (carry ? 1 : 0), low)
    }

    // 54 bits: those of the significand and one to round by.
    let highest = Int(truncatingIfNeeded: product.high &>> 63)
    let shift = UInt64(truncatingIfNeeded: highest &+ 9)
    var bits = product.high &>> shift
    let biased = PowersOfTen.binaryExponent(exponent) &+ 63 &+ highest &- leadingZeros &+ 1023
    guard biased > 0 else {
      // Subnormal: fewer bits remain. If rounding up makes the number normal, the carry sets the exponent.
      bits = biased > -63 ? bits &>> UInt64(truncatingIfNeeded: 1 &- biased) : 0
      self.init(bitPattern: (bits &+ bits & 1) &>> 1)
      return
    }
    // Round ties to even.
    if _slowPath(product.low <= 1), exponent >= -4, exponent <= 23, bits & 3 == 1,
      bits &<< shift == product.high
    {
      bits &-= 1
    }
    // The significand's implicit leading bit adds one to the exponent here, as does a carry from rounding up
    // to the next power of two.
    let significand = (bits &+ bits & 1) &>> 1
    let pattern = (UInt64(truncatingIfNeeded: biased &- 1) &<< 52) &+ significand
    self.init(bitPattern: Swift.min(pattern, Double.infinity.bitPattern))
  }
}
