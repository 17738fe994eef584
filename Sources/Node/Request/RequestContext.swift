import FastJSON

/// A batch of requests together with the bytes that their positions refer to.
struct RequestContext: ~Escapable {
  /// The input that the requests were parsed from.
  let text: RawSpan
  let requests: Span<Request>
  let entries: Span<KeyAndOffset>
  private let unescapedKeys: Span<UInt8>

  @inline(__always)
  @_lifetime(borrow batch, copy text)
  init(_ batch: borrowing RequestBatch, _ text: RawSpan) {
    self.text = text
    requests = batch.requests.span
    entries = batch.entries.span
    unescapedKeys = batch.decodedKeys.span
  }

  /// Returns the bytes of a key, without escapes.
  @_lifetime(copy self)
  func bytes(of key: Key) -> RawSpan {
    // SAFETY: `bytes` is unsafe for types with padding; UInt8 has none.
    key.isDecoded ? unsafe unescapedKeys.bytes.extracting(key.slice) : text.extracting(key.slice)
  }
}
