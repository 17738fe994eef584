/// A block of 64 input bytes that are classified together.
///
///     bytes            s a y   \ " h i \ " . …
///     equal(to: "\"")  0 0 0 0 0 1 0 0 0 1 0 …
///
/// Rules about neighbouring bytes then take a few branchless operations for the whole block. The bytes are
/// held in four 16-byte vectors, which every supported processor has.
struct ByteBlock {
  let v0: SIMD16<UInt8>
  let v1: SIMD16<UInt8>
  let v2: SIMD16<UInt8>
  let v3: SIMD16<UInt8>

  /// How many bytes a block has.
  static let byteCount = 64

  /// The 64 bytes from `position` on.
  ///
  /// SAFETY: the caller has shown that 0 ≤ position and position + 64 ≤ byteCount.
  @inline(__always)
  @unsafe
  init(_ bytes: RawSpan, unchecked position: Int) {
    unsafe v0 = bytes.vector(unchecked: position)
    unsafe v1 = bytes.vector(unchecked: position &+ 16)
    unsafe v2 = bytes.vector(unchecked: position &+ 32)
    unsafe v3 = bytes.vector(unchecked: position &+ 48)
  }

  /// The mask of the bytes that equal `byte`.
  @inline(__always)
  func equal(to byte: UInt8) -> BlockMask {
    BlockMask(
      v0.equal(to: byte), v1.equal(to: byte), v2.equal(to: byte),
      v3.equal(to: byte))
  }

  /// The mask of the bytes that are less than `byte`.
  @inline(__always)
  func below(_ byte: UInt8) -> BlockMask {
    BlockMask(
      v0.below(byte), v1.below(byte), v2.below(byte), v3.below(byte))
  }

  /// The mask of the bytes that are at least `byte`, which must be 0x80 or above.
  @inline(__always)
  func atLeast(_ byte: UInt8) -> BlockMask {
    BlockMask(
      v0.atLeast(byte), v1.atLeast(byte), v2.atLeast(byte), v3.atLeast(byte))
  }

  /// The mask of the quotes, backslashes, control characters and non-ASCII bytes.
  @inline(__always)
  var specialInString: BlockMask {
    BlockMask(v0.specialInString, v1.specialInString, v2.specialInString, v3.specialInString)
  }

  /// The mask of the non-ASCII bytes.
  @inline(__always)
  var notASCII: BlockMask { BlockMask(v0, v1, v2, v3) }
}

/// A vector mask over a block: bit 7 of each lane is that byte's flag, and the other bits are unspecified.
struct BlockMask {
  private let m0: SIMD16<UInt8>
  private let m1: SIMD16<UInt8>
  private let m2: SIMD16<UInt8>
  private let m3: SIMD16<UInt8>

  @inline(__always)
  init(_ m0: SIMD16<UInt8>, _ m1: SIMD16<UInt8>, _ m2: SIMD16<UInt8>, _ m3: SIMD16<UInt8>) {
    self.m0 = m0
    self.m1 = m1
    self.m2 = m2
    self.m3 = m3
  }

  /// The empty mask.
  @inline(__always)
  static var none: Self {
    let zeros = SIMD16<UInt8>(repeating: 0)
    return Self(zeros, zeros, zeros, zeros)
  }

  @inline(__always)
  static func | (a: Self, b: Self) -> Self {
    Self(a.m0 | b.m0, a.m1 | b.m1, a.m2 | b.m2, a.m3 | b.m3)
  }

  @inline(__always)
  static func ^ (a: Self, b: Self) -> Self {
    Self(a.m0 ^ b.m0, a.m1 ^ b.m1, a.m2 ^ b.m2, a.m3 ^ b.m3)
  }

  /// Whether any lane is set.
  @inline(__always)
  var isAnySet: Bool { (m0 | m1 | (m2 | m3)).movemask != 0 }

  /// Whether any lane is set in this mask or in `extra`.
  @inline(__always)
  func isAnySet(or extra: SIMD16<UInt8>) -> Bool {
    (m0 | m1 | (m2 | m3) | extra).movemask != 0
  }

  /// The movemask of the lanes that are set here and clear in `other`.
  @inline(__always)
  func bits(without other: Self) -> UInt64 {
    Self(m0 & ~other.m0, m1 & ~other.m1, m2 & ~other.m2, m3 & ~other.m3).bits
  }

  /// The movemask: one bit per byte, with the first byte in the lowest bit.
  @inline(__always)
  var bits: UInt64 {
    UInt64(m0.movemask) | UInt64(m1.movemask) &<< 16 | UInt64(m2.movemask) &<< 32
      | UInt64(m3.movemask) &<< 48
  }
}
