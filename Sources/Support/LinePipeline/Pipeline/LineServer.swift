/// Decodes the lines of a text in batches, and passes the batches to the service.
@usableFromInline
struct LineServer<S: Service & ~Copyable>: ~Copyable {
  /// How many messages make a usual batch: enough that what is done once for each batch costs nothing,
  /// few enough that all of them stay in the first-level cache.
  @inlinable static var usualMessageCount: Int { 256 }

  @usableFromInline var decoder: S.Decoder
  @usableFromInline let service: Shared<S>
  @usableFromInline let drop: LineDrop
  /// The current batch, and the index of its first unserved message.
  @usableFromInline var batch = S.Decoder.Batch()
  @usableFromInline var index = 0
  /// The start of the first line that is not decoded yet.
  @usableFromInline var position = 0

  @usableFromInline
  init(decoder: consuming S.Decoder, service: Shared<S>, drop: @escaping LineDrop) {
    self.decoder = decoder
    self.service = service
    self.drop = drop
  }

  /// Replaces the batch with the next lines.
  @inlinable
  @inline(__always)
  mutating func decode(_ text: RawSpan, to end: Int, atMost messageCountMax: Int) {
    batch.removeAll()
    index = 0
    guard position < end else { return }
    position = decoder.decode(
      text, from: position, to: end, atMost: messageCountMax, into: &batch, drop: drop)
  }

  /// Serves the lines before `end`, also those that have been decoded already, until none is left or the outbox
  /// is full.
  ///
  /// - Returns: whether none is left; the next call is for another text then.
  @inlinable
  @inline(__always)
  mutating func serve(_ text: RawSpan, to end: Int, into outbox: inout Outbox) -> Bool {
    // Nearly always one batch holds all lines, and is served at once.
    if index == batch.count, position < end {
      decode(text, to: end, atMost: Self.usualMessageCount)
    }
    if index < batch.count {
      index = unsafe service.value.serve(batch, from: index, of: text, into: &outbox)
    }
    guard index == batch.count, position >= end else {
      return serveRest(text, to: end, into: &outbox)
    }
    position = 0
    return true
  }

  /// Continues `serve` if the lines need several batches, or the outbox fills up.
  @inlinable
  @inline(never)
  mutating func serveRest(_ text: RawSpan, to end: Int, into outbox: inout Outbox) -> Bool {
    while !outbox.isFull {
      if index == batch.count {
        guard position < end else {
          position = 0
          return true
        }
        decode(text, to: end, atMost: Self.usualMessageCount)
      }
      if index < batch.count {
        index = unsafe service.value.serve(batch, from: index, of: text, into: &outbox)
      }
    }
    return false
  }
}
