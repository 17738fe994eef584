// Tests of sixteen bytes at once.
//
// x86-64 has code of its own. To test the portable code there:
//
//     swift test -Xswiftc -DPORTABLE --filter FastJSONTests

extension SIMD16<UInt8> {
  /// Marks whitespace; a tab and a carriage return differ in one bit.
  @inline(__always)
  var whitespace: Self {
    equal(to: ASCII.space) | equal(to: ASCII.lineFeed)
      | (self | Self(repeating: ASCII.tab ^ ASCII.carriageReturn)).equal(to: ASCII.carriageReturn)
  }

  /// Marks the bytes that are no decimal digits.
  ///
  /// Adding 0x50 makes 0x80…0x89 of the digits, which are the least signed numbers.
  @inlinable
  @inline(__always)
  var nonDigits: Self { Self(repeating: 0x89).below(signed: adding(0x50)) }

  /// Marks the bytes that a string does not simply contain: a quote, a backslash, a control character, and
  /// bytes from 0x80 up, which as signed numbers are below all others.
  ///
  /// Changing bit 1 puts the quote next to the control characters, and nothing between them.
  @inlinable
  @inline(__always)
  var specialInString: SIMD16<UInt8> {
    equal(to: ASCII.backslash)
      | (self ^ Self(repeating: 2)).below(signed: Self(repeating: ASCII.space + 1))
  }

  /// Bytes whose bit 7 says whether the byte here is `byte` or above, for a byte from 0x80 up.
  ///
  /// Subtracting `byte` - 0x80, and stopping at zero, leaves 0x80 or more just then.
  @inline(__always)
  func reaching(_ byte: UInt8) -> SIMD16<UInt8> { reduced(by: byte &- 0x80) }

  /// The index of the first marked byte; nil if none is.
  ///
  /// Here and below, a byte is marked by all of its bits, as comparisons do it, or by none.
  @inlinable
  @inline(__always)
  var firstMark: Int? {
    #if arch(x86_64) && !PORTABLE
      let bits = topBits
      return bits == 0 ? nil : bits.trailingZeroBitCount
    #else
      let bits = fourBitsEach
      return bits == 0 ? nil : bits.trailingZeroBitCount &>> 2
    #endif
  }

  /// The same without the first `count` bytes, and counted from there; `count` is in 0...16.
  @inlinable
  @inline(__always)
  func firstMark(behind count: Int) -> Int? {
    #if arch(x86_64) && !PORTABLE
      let bits = UInt32(topBits) &>> UInt32(truncatingIfNeeded: count)
      return bits == 0 ? nil : bits.trailingZeroBitCount
    #else
      // Two shifts, since one of 64 bits would wrap to zero.
      let distance = UInt64(truncatingIfNeeded: count &* 2)
      let bits = (fourBitsEach &>> distance) &>> distance
      return bits == 0 ? nil : bits.trailingZeroBitCount &>> 2
    #endif
  }

  /// How many bytes are marked before the first that is not; 16 if all are.
  @inline(__always)
  var leadingMarkCount: Int {
    #if arch(x86_64) && !PORTABLE
      return (~UInt32(topBits)).trailingZeroBitCount
    #else
      return (~fourBitsEach).trailingZeroBitCount &>> 2
    #endif
  }

  #if arch(x86_64) && !PORTABLE
    /// The number that the last `count` of these bytes spell, which are digits; `count` is in 0...16.
    @inline(__always)
    func decimal(last count: Int) -> UInt64 { (self & Self.digitMask(last: count)).joinedDigits }

    /// The same if only the last `ownCount` digits stand here, and the others in `before`.
    ///
    /// There, digits in front of a point stand where they belong, one place further up.
    @inline(__always)
    func decimal(last count: Int, own ownCount: Int, before: SIMD16<UInt8>) -> UInt64 {
      let ownMask = Self.digitMask(last: ownCount)
      return (self & ownMask | before & (Self.digitMask(last: count) ^ ownMask)).joinedDigits
    }

    /// The lower half of each of the last `count` bytes, which of a digit is its value; `count` is in 0...16.
    @inline(__always)
    private static func digitMask(last count: Int) -> SIMD16<UInt8> {
      precondition(count >= 0 && count <= 16, "a vector has sixteen digits")
      let masks: StaticString =
        "\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\u{F}\u{F}\u{F}\u{F}\u{F}\u{F}\u{F}\u{F}\u{F}\u{F}\u{F}\u{F}\u{F}\u{F}\u{F}\u{F}"
      // SAFETY: the literal has 32 bytes, and 0 ≤ count ≤ 16.
      return unsafe UnsafeRawPointer(masks.utf8Start).loadUnaligned(
        fromByteOffset: count, as: SIMD16<UInt8>.self)
    }
  #endif
}
