/// Parses the lines of a block in batches, and passes each batch to the service for execution.
@usableFromInline
struct BatchProcessor<S: Service & ~Copyable>: ~Copyable {
  /// The size of a batch: large enough to amortise the cost per batch, and small enough for the first-level
  /// cache.
  @inlinable static var messageCountMax: Int { 256 }
  /// The most messages that are parsed while the other worker executes.
  ///
  /// It covers any block of ordinary requests, and bounds the memory for a block of tiny lines.
  @inlinable static var aheadCountMax: Int { 32 * 1024 }

  @usableFromInline var parser: S.Parser
  @usableFromInline let service: Shared<S>
  @usableFromInline let drop: LineDrop
  @usableFromInline var batch: S.Parser.Batch = S.Parser.Batch()
  /// The index of the batch's first message that has not been executed.
  @usableFromInline var index: Int = 0
  /// The start of the first line that has not been parsed.
  @usableFromInline var position: Int = 0

  @usableFromInline
  init(_ parser: consuming S.Parser, _ service: Shared<S>, drop: @escaping LineDrop) {
    self.parser = parser
    self.service = service
    self.drop = drop
  }

  /// Replaces the batch with the messages of the next lines.
  @inlinable
  @inline(__always)
  mutating func parse(_ text: RawSpan, to end: Int, atMost messageCountMax: Int) {
    batch.removeAll()
    index = 0
    guard position < end else { return }
    position = parser.parse(
      text, from: position, to: end, atMost: messageCountMax, into: &batch, drop: drop)
  }

  /// Parses and executes the lines before `end`, until none is left or the outbox is full.
  ///
  /// Messages that `parse` has already put into the batch come first.
  ///
  /// - Returns: true if no line is left; the next call then starts a new block.
  @inlinable
  @inline(__always)
  mutating func parseAndExecute(_ text: RawSpan, to end: Int, into outbox: inout Outbox) -> Bool {
    repeat {
      if index == batch.count, position < end { parse(text, to: end, atMost: Self.messageCountMax) }
      if index < batch.count {
        index = unsafe service.value.execute(batch, from: index, of: text, into: &outbox)
      }
      if index == batch.count, position >= end {
        position = 0
        return true
      }
    } while !outbox.isFull
    return false
  }
}
