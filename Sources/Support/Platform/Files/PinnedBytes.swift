/// A pointer to bytes that, as its creator promises, neither move nor change.
@safe
package struct PinnedBytes {
  private let start: UnsafeRawPointer?
  package let byteCount: Int

  /// The bytes of a span, which this does not keep alive.
  ///
  /// SAFETY: the caller has shown that this is not used after the bytes have moved or changed.
  @unsafe
  package init(_ bytes: RawSpan) {
    unsafe start = bytes.withUnsafeBytes { $0.baseAddress }
    byteCount = bytes.byteCount
  }

  /// A view of them, for as long as this is borrowed.
  package var bytes: RawSpan {
    @_lifetime(borrow self)
    get {
      // SAFETY: so many bytes lie there, by `init`, or none.
      guard let start = unsafe start else { return RawSpan() }
      let span = unsafe RawSpan(_unsafeStart: start, byteCount: byteCount)
      return unsafe _overrideLifetime(span, borrowing: self)
    }
  }
}
