extension String {
  /// Creates a string from bytes that a scanner has validated, without validating them again.
  ///
  /// SAFETY: the caller has shown that the bytes are UTF-8, and ASCII if it says so.
  @unsafe
  @inlinable
  @inline(__always)
  package init(uncheckedUTF8 bytes: RawSpan, isASCII: Bool) {
    self = unsafe bytes.withUnsafeBytes { buffer in
      let units: Span<UInt8> = unsafe Span(
        _unsafeElements: buffer.assumingMemoryBound(to: UInt8.self))
      return String(copying: unsafe UTF8Span(unchecked: units, isKnownASCII: isASCII))
    }
  }
}
