// Java encodes a character above U+FFFF as a surrogate pair with three bytes for each half: ED A0…AF xx, ED
// B0…BF xx. UTF-8 uses one four-byte sequence instead.

/// Converts JVM strings to UTF-8.
enum SurrogatePairs {
  /// Replaces each surrogate pair with its UTF-8 sequence; a lone surrogate is left unchanged.
  static func joined(_ text: [UInt8]) -> [UInt8] {
    guard text.contains(0xED) else { return text }
    var joined: [UInt8] = []
    joined.reserveCapacity(text.count)
    var index = 0
    while index < text.count {
      guard let high = half(0xA0, text, index), let low = half(0xB0, text, index + 3) else {
        joined.append(text[index])
        index += 1
        continue
      }
      let character = 0x10000 + (high << 10) + low
      joined.append(0xF0 | UInt8(character >> 18))
      for shift in [12, 6, 0] as [UInt32] {
        joined.append(0x80 | UInt8(truncatingIfNeeded: character >> shift & 0x3F))
      }
      index += 6
    }
    return joined
  }

  /// The ten payload bits of the surrogate at `index`.
  private static func half(_ second: UInt8, _ text: [UInt8], _ index: Int) -> UInt32? {
    guard index + 2 < text.count, text[index] == 0xED, text[index + 1] & 0xF0 == second else {
      return nil
    }
    return UInt32(text[index + 1] & 0x0F) << 6 | UInt32(text[index + 2] & 0x3F)
  }
}
