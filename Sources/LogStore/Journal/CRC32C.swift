// CRC-32C (Castagnoli; RFC 3720 § 12.1 and appendix B.4): reflected, with all bits set at the start
// and inverted at the end. It detects every error burst of up to 32 bits, and misses random
// corruption once in 2³².
//
// Slicing by 16: a CRC is linear, so the effect of each of sixteen bytes is looked up in the table for
// its position, and the effects are combined by XOR. The sixteen loads do not wait for each other; only
// four of them depend on the previous remainder.

/// The checksum of a journal's file headers and frames.
enum CRC32C {
  /// The polynomial 0x1EDC6F41 with its bits in reverse.
  static var polynomial: UInt32 { 0x82F6_3B78 }

  /// The number of bytes in a slice, which is also the number of tables.
  private static var sliceCount: Int { 16 }

  /// Element `256 k + b` is the effect of byte b when k bytes follow it in its slice.
  private static let tables: [UInt32] = {
    var tables = [UInt32](repeating: 0, count: 256 * sliceCount)
    for byte in 0..<256 {
      var remainder = UInt32(byte)
      for _ in 0..<8 {
        remainder = remainder & 1 == 1 ? remainder >> 1 ^ polynomial : remainder >> 1
      }
      tables[byte] = remainder
    }
    for index in 256..<tables.count {
      let nearer = tables[index - 256]
      tables[index] = nearer >> 8 ^ tables[Int(nearer & 0xFF)]
    }
    return tables
  }()

  /// The checksum of `bytes`.
  ///
  /// - Complexity: O(n).
  static func checksum(_ bytes: RawSpan) -> UInt32 {
    let tables = tables.span
    var remainder = UInt32.max
    var position = 0
    let byteCount = bytes.byteCount
    // SAFETY: for the loads from `bytes`, `position + 16 ≤ byteCount` in the first loop and
    // `position < byteCount` in the second. For those from `tables`, in `slice` and here: a table's
    // number is below 16 and a byte below 256, so the index is below 4,096, which is the count.
    while byteCount &- position >= sliceCount {
      let first = unsafe bytes.unsafeLoadUnaligned(
        fromUncheckedByteOffset: position, as: UInt64.self)
      let second = unsafe bytes.unsafeLoadUnaligned(
        fromUncheckedByteOffset: position &+ 8, as: UInt64.self)
      remainder =
        unsafe slice(first.littleEndian ^ UInt64(remainder), before: 8, tables)
        ^ slice(second.littleEndian, before: 0, tables)
      position &+= sliceCount
    }
    while position < byteCount {
      // SAFETY: `position < byteCount`; a byte is below 256, and the first table has 256 elements.
      let byte = unsafe bytes.unsafeLoad(fromUncheckedByteOffset: position, as: UInt8.self)
      let index = Int((remainder ^ UInt32(byte)) & 0xFF)
      remainder = unsafe remainder &>> 8 ^ tables[unchecked: index]
      position &+= 1
    }
    return ~remainder
  }

  /// The effect of eight bytes that are followed by `following` bytes of their slice, 0 or 8.
  ///
  /// SAFETY: the caller must pass the complete tables, and 0 or 8 for `following`.
  @inline(__always)
  @unsafe
  private static func slice(
    _ word: UInt64, before following: Int, _ tables: Span<UInt32>
  ) -> UInt32 {
    let table = 256 &* following
    // SAFETY: here and below a table's number is below 16 and a byte below 256, so the index is below
    // 4,096, which is the count.
    let first =
      unsafe tables[unchecked: table &+ 1792 &+ Int(word & 0xFF)]
      ^ tables[unchecked: table &+ 1536 &+ Int(word &>> 8 & 0xFF)]
    let second =
      unsafe tables[unchecked: table &+ 1280 &+ Int(word &>> 16 & 0xFF)]
      ^ tables[unchecked: table &+ 1024 &+ Int(word &>> 24 & 0xFF)]
    let third =
      unsafe tables[unchecked: table &+ 768 &+ Int(word &>> 32 & 0xFF)]
      ^ tables[unchecked: table &+ 512 &+ Int(word &>> 40 & 0xFF)]
    let fourth =
      unsafe tables[unchecked: table &+ 256 &+ Int(word &>> 48 & 0xFF)]
      ^ tables[unchecked: table &+ Int(word &>> 56)]
    return first ^ second ^ third ^ fourth
  }
}
