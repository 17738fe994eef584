import Builtin

// Operations on sixteen bytes that are one instruction each.
//
// The standard library writes these operators as loops over the bytes and leaves it to the optimiser to find
// the instruction. That takes long to compile, and a debug build runs the loops. These use the compiler's
// builtins directly.

extension SIMD16<UInt8> {
  @inlinable
  @inline(__always)
  static func | (a: Self, b: Self) -> Self { Self(Builtin.or_Vec16xInt8(a.lanes, b.lanes)) }

  @inlinable
  @inline(__always)
  static func & (a: Self, b: Self) -> Self { Self(Builtin.and_Vec16xInt8(a.lanes, b.lanes)) }

  @inlinable
  @inline(__always)
  static func ^ (a: Self, b: Self) -> Self { Self(Builtin.xor_Vec16xInt8(a.lanes, b.lanes)) }

  @inlinable
  @inline(__always)
  static prefix func ~ (a: Self) -> Self { a ^ Self(repeating: 0xFF) }

  /// Adds `byte` to each byte, wrapping around.
  @inlinable
  @inline(__always)
  func adding(_ byte: UInt8) -> Self {
    Self(Builtin.add_Vec16xInt8(lanes, Self(repeating: byte).lanes))
  }

  /// Subtracts `byte` from each byte, saturating at zero.
  @inlinable
  @inline(__always)
  func reduced(by byte: UInt8) -> Self {
    Self(Builtin.int_usub_sat_Vec16xInt8(lanes, Self(repeating: byte).lanes))
  }

  /// Returns the lower byte of each pair of lanes.
  @inline(__always)
  func minimum(_ other: Self) -> Self { Self(Builtin.int_umin_Vec16xInt8(lanes, other.lanes)) }

  /// Returns a mask with all bits set in the lanes that equal `byte`, and none in the others.
  @inlinable
  @inline(__always)
  func equal(to byte: UInt8) -> Self {
    Self(expanding: Builtin.cmp_eq_Vec16xInt8(lanes, Self(repeating: byte).lanes))
  }

  /// Returns the mask of the lanes that are less than `byte`.
  @inlinable
  @inline(__always)
  func below(_ byte: UInt8) -> Self {
    Self(expanding: Builtin.cmp_ult_Vec16xInt8(lanes, Self(repeating: byte).lanes))
  }

  /// Returns the mask of the lanes that are less than those of `other`, compared as signed integers.
  @inlinable
  @inline(__always)
  func below(signed other: Self) -> Self {
    Self(expanding: Builtin.cmp_slt_Vec16xInt8(lanes, other.lanes))
  }

  /// The movemask: bit 7 of each lane, first lane lowest (`pmovmskb` on x86-64, a few instructions on ARM).
  @inlinable
  @inline(__always)
  var movemask: UInt16 {
    let isSet = Builtin.cmp_slt_Vec16xInt8(lanes, Self(repeating: 0).lanes)
    return UInt16(Builtin.bitcast_Vec16xInt1_Int16(isSet))
  }

  /// This mask narrowed to four bits per lane, first lane lowest (`shrn` on ARM).
  @inlinable
  @inline(__always)
  var fourBitsEach: UInt64 {
    let pairs = Builtin.bitcast_Vec16xInt8_Vec8xInt16(lanes)
    let moved = Builtin.lshr_Vec8xInt16(pairs, Self.pairs(4, 4))
    return UInt64(Builtin.bitcast_Vec8xInt8_Int64(Builtin.trunc_Vec8xInt16_Vec8xInt8(moved)))
  }

  #if arch(x86_64) && !PORTABLE
    /// The number whose sixteen digits have these values.
    ///
    /// Adjacent lanes are combined: digits into pairs, pairs into fours, fours into eights.
    @inlinable
    @inline(__always)
    var joinedDigits: UInt64 {
      let digits = Builtin.bitcast_Vec16xInt8_Vec8xInt16(lanes)
      // The upper byte of each product is ten times the first digit plus the second.
      let products = Builtin.mul_Vec8xInt16(digits, Self.pairs(0x0A01, 0x0A01))
      let pairs = Builtin.lshr_Vec8xInt16(products, Self.pairs(8, 8))
      let fours = Builtin.int_x86_sse2_pmadd_wd(pairs, Self.pairs(100, 1))
      let eights = Builtin.int_x86_sse2_pmadd_wd(
        Builtin.int_x86_sse2_packssdw_128(fours, fours), Self.pairs(10_000, 1))
      let word = UInt64(Builtin.trunc_Int128_Int64(Builtin.bitcast_Vec4xInt32_Int128(eights)))
      return (word & 0xFFFF_FFFF) &* 100_000_000 &+ (word &>> 32)
    }
  #endif

  /// Eight 16-bit lanes that alternate between `first` and `second`.
  @inlinable
  @inline(__always)
  static func pairs(_ first: UInt32, _ second: UInt32) -> Builtin.Vec8xInt16 {
    let pairs = SIMD4<UInt32>(repeating: first | second &<< 16)
    return Builtin.bitcast_Vec4xInt32_Vec8xInt16(pairs._storage._value)
  }

  @inlinable
  @inline(__always)
  var lanes: Builtin.Vec16xInt8 { _storage._value }

  @inlinable
  @inline(__always)
  init(_ lanes: Builtin.Vec16xInt8) {
    self.init()
    _storage._value = lanes
  }

  @inlinable
  @inline(__always)
  init(expanding isSet: Builtin.Vec16xInt1) {
    self.init(Builtin.sext_Vec16xInt1_Vec16xInt8(isSet))
  }
}
