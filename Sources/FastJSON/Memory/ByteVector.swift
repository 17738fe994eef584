// Classification of sixteen bytes at once.
//
// x86-64 has a specialised implementation. To test the portable code there:
//
//     swift test -Xswiftc -DPORTABLE --filter FastJSONTests

extension SIMD16<UInt8> {
  /// The mask of the whitespace bytes; a tab and a carriage return differ in one bit.
  @inline(__always)
  var whitespace: Self {
    equal(to: ASCII.space) | equal(to: ASCII.lineFeed)
      | (self | Self(repeating: ASCII.tab ^ ASCII.carriageReturn)).equal(to: ASCII.carriageReturn)
  }

  /// The mask of the bytes that are not decimal digits.
  ///
  /// Adding 0x50 maps the digits to 0x80…0x89, the smallest signed values.
  @inlinable
  @inline(__always)
  var nonDigits: Self { Self(repeating: 0x89).below(signed: adding(0x50)) }

  /// The mask of the bytes that are special in a string: quotes, backslashes, control characters and
  /// non-ASCII.
  ///
  /// Flipping bit 1 moves the quote directly above the control characters, and non-ASCII bytes are negative,
  /// so one signed comparison finds all three.
  @inlinable
  @inline(__always)
  var specialInString: SIMD16<UInt8> {
    equal(to: ASCII.backslash)
      | (self ^ Self(repeating: 2)).below(signed: Self(repeating: ASCII.space + 1))
  }

  /// Sets bit 7 of each lane that is at least `byte`, which must be 0x80 or above.
  ///
  /// A saturating subtraction of `byte` - 0x80 leaves 0x80 or more in exactly those lanes.
  @inline(__always)
  func atLeast(_ byte: UInt8) -> SIMD16<UInt8> { reduced(by: byte &- 0x80) }

  /// The index of the first set lane of this mask; nil if there is none.
  ///
  /// Each lane must be all ones or all zeros, as a comparison produces.
  @inlinable
  @inline(__always)
  var firstSetLane: Int? {
    #if arch(x86_64) && !PORTABLE
      let bits = movemask
      return bits == 0 ? nil : bits.trailingZeroBitCount
    #else
      let bits = fourBitsEach
      return bits == 0 ? nil : bits.trailingZeroBitCount &>> 2
    #endif
  }

  /// Returns the index of the first set lane after the first `count`, relative to `count`, which is in
  /// 0...16.
  @inlinable
  @inline(__always)
  func firstSetLane(after count: Int) -> Int? {
    #if arch(x86_64) && !PORTABLE
      let bits = UInt32(movemask) &>> UInt32(truncatingIfNeeded: count)
      return bits == 0 ? nil : bits.trailingZeroBitCount
    #else
      // Two shifts, since one of 64 bits would wrap to zero.
      let distance = UInt64(truncatingIfNeeded: count &* 2)
      let bits = (fourBitsEach &>> distance) &>> distance
      return bits == 0 ? nil : bits.trailingZeroBitCount &>> 2
    #endif
  }

  /// The number of set lanes before the first clear one; 16 if all are set.
  @inline(__always)
  var leadingSetLaneCount: Int {
    #if arch(x86_64) && !PORTABLE
      return (~UInt32(movemask)).trailingZeroBitCount
    #else
      return (~fourBitsEach).trailingZeroBitCount &>> 2
    #endif
  }

  #if arch(x86_64) && !PORTABLE
    /// Returns the value of the last `count` bytes, which must be digits; `count` is in 0...16.
    @inline(__always)
    func decimal(last count: Int) -> UInt64 { (self & Self.digitMask(last: count)).joinedDigits }

    /// Returns the value of `count` digits, taking the last `ownCount` from this vector and the rest from
    /// `before`.
    ///
    /// `before` is loaded one byte earlier, which shifts the integer digits over the decimal point.
    @inline(__always)
    func decimal(last count: Int, own ownCount: Int, before: SIMD16<UInt8>) -> UInt64 {
      let ownMask = Self.digitMask(last: ownCount)
      return (self & ownMask | before & (Self.digitMask(last: count) ^ ownMask)).joinedDigits
    }

    /// A mask of the low nibbles of the last `count` bytes, which hold digit values; `count` is in 0...16.
    @inline(__always)
    private static func digitMask(last count: Int) -> SIMD16<UInt8> {
      precondition(count >= 0 && count <= 16, "the count must be in 0...16")
      let masks: StaticString =
        "\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\u{F}\u{F}\u{F}\u{F}\u{F}\u{F}\u{F}\u{F}\u{F}\u{F}\u{F}\u{F}\u{F}\u{F}\u{F}\u{F}"
      // SAFETY: the literal has 32 bytes, and 0 ≤ count ≤ 16.
      return unsafe UnsafeRawPointer(masks.utf8Start).loadUnaligned(
        fromByteOffset: count, as: SIMD16<UInt8>.self)
    }
  #endif
}
