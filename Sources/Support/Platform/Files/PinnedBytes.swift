/// A pointer to bytes that, as its creator promises, neither move nor change.
@safe
package struct PinnedBytes {
  private let start: UnsafeRawPointer?
  package let byteCount: Int

  /// Refers to the bytes of a span, without keeping them alive.
  ///
  /// SAFETY: the caller must not use the result after the bytes have moved or changed.
  @unsafe
  package init(_ bytes: RawSpan) {
    unsafe start = bytes.withUnsafeBytes { $0.baseAddress }
    byteCount = bytes.byteCount
  }

  /// A view of the bytes that is valid while this value is borrowed.
  package var bytes: RawSpan {
    @_lifetime(borrow self)
    get {
      // SAFETY: by the contract of `init`, `byteCount` bytes are valid at `start`.
      guard let start = unsafe start else { return RawSpan() }
      let span = unsafe RawSpan(_unsafeStart: start, byteCount: byteCount)
      return unsafe _overrideLifetime(span, borrowing: self)
    }
  }
}
