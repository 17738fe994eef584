import FastJSON

// Maelstrom's keys are numbers, so its `offsets` consist of digits and pairs of punctuation. A bit mask of the
// bytes that are not digits gives the length of each number:
//
//     text    2615":16,"987":6,"2565":15},"type"
//     mask    0000110011000110110000110011111111
//
// For each member:
//
// 1. Count the zeros of the mask: these are the digits of the key. Check that `":` follows.
// 2. Count the next zeros: these are the digits of the value. Check that there is no leading zero.
// 3. Convert the key and the value, with one load each.
// 4. Continue if `,"` follows; otherwise the closing brace must follow.
//
// Every byte is thus either a digit by the mask, or compared with its punctuation.
//
// The mask is a sliding window that is filled one member ahead. So the lengths of a member depend only on a
// register, and do not wait for a load and a vector comparison.

/// The fast path for `offsets` without whitespace whose keys consist of digits.
///
/// A value may have up to eight digits, and a key and its value up to twelve together.
enum NumericOffsetsParser {
  /// The most bytes from one key to the next: the window advances by at most one vector.
  private static var memberByteCountMax: Int { 16 }

  /// Appends the members of an object to the entries, and adds their keys to the filter.
  ///
  /// - Parameter start: the position after the opening brace.
  /// - Returns: the position after the closing brace. Nil if the object is empty or has another form, or if the
  ///   entries have no room; some entries may have been appended then.
  @inline(__always)
  static func parse(_ text: RawSpan, from start: Int, into batch: inout RequestBatch) -> Int? {
    var position: Int = start &+ 1
    let last: Int = text.byteCount &- 32
    // SAFETY: 0 < start < position ≤ last, so 32 bytes follow `position`.
    guard start > 0, start < last, unsafe text.byte(unchecked: start) == UInt8(ascii: "\"") else {
      return nil
    }
    // The low sixteen bits are valid. The others may lack ones, but are used only if `length` is too large.
    var mask: UInt64 = unsafe text.nonDigitMask(unchecked: position)
    return batch.entries.append { entries in
      while position <= last, !entries.isFull {
        // SAFETY: 2 ≤ position ≤ last, so 32 bytes follow. After the first guard `length` is in 4...16, so
        // the other loads lie in that range too, and both counts are valid indices of the tables.
        let keyCount: Int = mask.trailingZeroBitCount
        let valueStart: Int = keyCount &+ 2
        let valueCount: Int = (mask &>> UInt64(truncatingIfNeeded: valueStart)).trailingZeroBitCount
        let length: Int = valueStart &+ valueCount &+ 2
        guard length <= memberByteCountMax,
          unsafe text.pair(unchecked: position &+ keyCount) == quoteAndColon,
          let value = unsafe value(in: text, endingAt: position &+ length &- 2, count: valueCount)
        else { return nil }
        let entry: KeyAndOffset = KeyAndOffset(
          JSONSlice(start: position, end: position &+ keyCount),
          unsafe text.word(unchecked: position) & tables.keyMasks[unchecked: keyCount],
          offset: value)
        entries.append(entry)
        batch.keyFilter.add(entry.key)
        mask |= unsafe text.nonDigitMask(unchecked: position &+ 16) << 16
        mask &>>= UInt64(truncatingIfNeeded: length)
        position &+= length
        guard unsafe text.pair(unchecked: position &- 2) == commaAndQuote else {
          let isClosed: Bool = unsafe text.byte(unchecked: position &- 2) == UInt8(ascii: "}")
          return isClosed ? position &- 1 : nil
        }
      }
      return nil
    }
  }

  private static var quoteAndColon: UInt16 { 0x3A22 }
  private static var commaAndQuote: UInt16 { 0x222C }

  /// Converts the digits before `end`; returns nil for no digit, more than eight, or a leading zero.
  ///
  /// Up to four digits need only 32-bit arithmetic, as in `Word.decimal`. One comparison with the least value
  /// of that length then detects every other case.
  ///
  /// SAFETY: the caller has shown that `count` is in 0...12, that `end` is at least 4 and `count`, and that eight
  /// bytes follow `end`.
  @inline(__always)
  @unsafe
  private static func value(in text: RawSpan, endingAt end: Int, count: Int) -> Int64? {
    let digits: UInt32 =
      unsafe UInt32(truncatingIfNeeded: text.word(unchecked: end &- 4))
      & tables.digitMasks[unchecked: count]
    let value: UInt32 = (((digits &* 0x0A01) >> 8 & 0x00FF_00FF) &* 0x64_0001) >> 16
    if _fastPath(unsafe value >= tables.minimums[unchecked: count]) { return Int64(value) }
    let word: UInt64 = unsafe text.word(unchecked: end &- count)
    guard count > 4, count <= 8, UInt8(truncatingIfNeeded: word) != UInt8(ascii: "0") else {
      return nil
    }
    return Int64(truncatingIfNeeded: Word.decimal(word, count: count))
  }

  /// Tables by the number of digits; they are one value, so that one register addresses all.
  private struct Tables {
    /// Selects the first bytes of a word.
    let keyMasks: InlineArray<13, UInt64>
    /// Selects the values of the last digits among four bytes.
    let digitMasks: InlineArray<13, UInt32>
    /// The least value without a leading zero; 1 for lengths whose digit mask is empty, so that they fail.
    let minimums: InlineArray<13, UInt32>
  }

  private static let tables: Tables = Tables(
    keyMasks: [
      0, 0xFF, 0xFFFF, 0xFF_FFFF, 0xFFFF_FFFF, 0xFF_FFFF_FFFF, 0xFFFF_FFFF_FFFF,
      0xFF_FFFF_FFFF_FFFF, ~0, ~0, ~0, ~0, ~0,
    ],
    digitMasks: [0, 0x0F00_0000, 0x0F0F_0000, 0x0F0F_0F00, 0x0F0F_0F0F, 0, 0, 0, 0, 0, 0, 0, 0],
    minimums: [1, 0, 10, 100, 1_000, 1, 1, 1, 1, 1, 1, 1, 1])
}
