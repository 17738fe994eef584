import FastJSON

/// A batch of requests together with the text that their positions refer to.
///
/// It points to the batch, because a struct cannot store a borrowed value. At three words it is passed in
/// registers.
@safe
struct RequestContext: ~Escapable {
  /// The input that the requests were parsed from.
  let text: RawSpan
  // SAFETY: a context cannot escape from `withContext`, which borrows the batch.
  private let batch: UnsafePointer<RequestBatch>

  @inline(__always)
  @_lifetime(copy text)
  fileprivate init(_ batch: UnsafePointer<RequestBatch>, _ text: RawSpan) {
    self.text = text
    unsafe self.batch = batch
  }

  @inline(__always)
  func request(at index: Int) -> Request { unsafe batch.pointee.requests[index] }

  /// Returns the entries of a poll, a commit or a list.
  @inline(__always)
  @_lifetime(copy self)
  func entries(_ range: EntryRange) -> Span<KeyAndOffset> {
    unsafe entries(of: batch.pointee).extracting(range.indices)
  }

  /// Returns the bytes of a key, without escapes.
  @_lifetime(copy self)
  func bytes(of key: Key) -> RawSpan {
    unsafe bytes(of: key, in: batch.pointee)
  }

  @inline(__always)
  @_lifetime(copy self)
  private func entries(of batch: borrowing RequestBatch) -> Span<KeyAndOffset> {
    let entries: Span<KeyAndOffset> = batch.entries.span
    // SAFETY: the batch does not change while the context exists.
    return unsafe _overrideLifetime(entries, copying: self)
  }

  @_lifetime(copy self)
  private func bytes(of key: Key, in batch: borrowing RequestBatch) -> RawSpan {
    let bytes: RawSpan = batch.bytes(of: key, in: text)
    // SAFETY: the bytes belong to the batch or the text, and neither changes while the context exists.
    return unsafe _overrideLifetime(bytes, copying: self)
  }
}

extension RequestBatch {
  /// Calls `body` with this batch and the text that it was parsed from.
  @inline(__always)
  borrowing func withContext(_ text: RawSpan, _ body: (RequestContext) -> Int) -> Int {
    unsafe withUnsafePointer(to: self) { batch in body(unsafe RequestContext(batch, text)) }
  }
}
