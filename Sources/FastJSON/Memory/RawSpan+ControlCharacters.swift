extension RawSpan {
  /// Whether any byte is below 0x20, such as a line feed, a carriage return or a tab.
  ///
  /// This computes the minimum of each lane over all vectors, and compares it once. On x86-64, an aligned
  /// vector then takes one instruction. Two unaligned vectors cover the bytes before and after those.
  package var containsControlCharacter: Bool {
    guard byteCount >= 16 else { return byteOffsets.contains { byteOrZero(at: $0) < ASCII.space } }
    // SAFETY: the guard shows that both vectors lie within the span.
    var lowest: SIMD16<UInt8> = unsafe vector(unchecked: 0)
      .minimum(vector(unchecked: byteCount &- 16))
    // SAFETY: only the numeric value of the address is used.
    var position: Int = unsafe withUnsafeBytes { (0 &- Int(bitPattern: $0.baseAddress)) & 15 }

    // The optimiser unrolls the inner loop, because its count is a constant.
    @inline(__always)
    func scan(inStepsOf stepByteCount: Int) {
      while position <= byteCount &- stepByteCount {
        var distance: Int = 0
        while distance < stepByteCount {
          // SAFETY: the step lies within the span. It begins at an aligned address, and its size is a
          // multiple of 16.
          lowest = lowest.minimum(unsafe vector(uncheckedAligned: position &+ distance))
          distance &+= 16
        }
        position &+= stepByteCount
      }
    }
    scan(inStepsOf: 512)
    scan(inStepsOf: 64)
    scan(inStepsOf: 16)
    return lowest.below(ASCII.space).movemask != 0
  }
}
