import FastJSON
import Platform

/// What a node does with the lines that it gets: the part that differs from node to node.
///
/// The pipeline reads blocks, has them decoded and served, and writes the outbox. Decoding shares no state,
/// so two threads may do it at once. Only one thread at a time serves, in the order of the lines, so a
/// service needs no lock.
///
/// The pipeline calls a service once a batch and not once a request: the loops over lines and over
/// requests are the service's own, and compiled together with what they call.
@usableFromInline
package protocol Service: ~Copyable, SendableMetatype {
  associatedtype Decoder: LineDecoder, ~Copyable

  /// Whether two threads may share the work from now on.
  ///
  /// Then the service sets timers only when it serves one: the thread that waits for input has to know
  /// when the next is due.
  var isShareable: Bool { get }

  /// When the next timer is due; nil if none is set.
  var nextDeadline: Instant? { get }

  /// Serves messages of a batch, in order, from the one at `index` on, until the batch or the room in
  /// the outbox is used up; at least one.
  ///
  /// - Parameter lines: the text that the batch was decoded from.
  /// - Returns: the index of the first message that was not served.
  mutating func serve(
    _ batch: borrowing Decoder.Batch, from index: Int, of lines: RawSpan,
    into outbox: inout Outbox
  ) -> Int

  /// Serves the timers that are due at `now`.
  mutating func serveTimers(at now: Instant, into outbox: inout Outbox)

  /// Releases the service's resources; called once, after the last reply is written.
  ///
  /// - Returns: what could not be kept; nil if nothing is lost.
  mutating func end() -> ServiceFailure?
}

extension Service where Self: ~Copyable {
  package mutating func end() -> ServiceFailure? { nil }
}

/// Turns lines into messages that can be served.
@usableFromInline
package protocol LineDecoder: ~Copyable {
  associatedtype Batch: MessageBatch, ~Copyable

  /// A decoder for one thread, which drops lines of more than so many bytes.
  init(lineByteCountMax: Int)

  /// Decodes the lines between two positions of a text, one at least, until `messageCountMax` messages are
  /// in the batch or no line is left.
  ///
  /// - Parameters:
  ///   - text: complete lines, each with its line feed; bytes that lie after them mean nothing. A pipeline
  ///     sees to it that there are `LineFeed.slackByteCount` at least.
  ///   - drop: is told of each line that cannot be answered.
  /// - Returns: the position of the first line that was not decoded.
  mutating func decode(
    _ text: RawSpan, from position: Int, to end: Int, atMost messageCountMax: Int,
    into batch: inout Batch, drop: (LineProblem, RawSpan) -> Void
  ) -> Int
}

/// Decoded messages that wait to be served.
@usableFromInline
package protocol MessageBatch: ~Copyable {
  /// An empty batch.
  init()
  var count: Int { get }
  /// Forgets them and keeps the memory, within reason.
  mutating func removeAll()
}

/// The results of serving: lines for the output, and notes for the operator.
///
/// It may be used on any thread, by one at a time: it is the only owner of all that is in it.
@usableFromInline
package struct Outbox: ~Copyable, @unchecked Sendable {
  /// Replies are written once they reach this size, even in the middle of a block; this bounds the memory for
  /// large replies to small requests.
  @inlinable package static var byteCountMax: Int { 512 * 1024 }
  /// The same limit for lent bytes.
  ///
  /// It is higher, because lent bytes take no memory and larger writes are faster.
  @inlinable package static var lentByteCountMax: Int { 2 * byteCountMax }
  /// The buffer keeps this capacity, or four times the size of the last replies: a series of huge replies
  /// allocates once, and the first small one frees the memory.
  private static var keptByteCountMin: Int { 4 * byteCountMax }

  /// Whole messages, each with its line feed.
  @usableFromInline package var lines = JSONEmitter(capacity: 2 * byteCountMax)
  /// Parts of the messages that are not copied into `lines`.
  @usableFromInline package var lent = LentBytes()
  /// Lines for the operator.
  package var notes: [String] = [] { didSet { noteChange() } }
  /// Messages that cannot be answered, each with a position in its line.
  package var dropped: [(problem: LineProblem, position: Int)] = [] { didSet { noteChange() } }
  /// What must be kept before the lines leave; nil: they may leave at once.
  package var ledger: (any Ledger)? { didSet { noteChange() } }
  /// Why the service cannot go on; nil while it can.
  ///
  /// The lines are dropped then, and the pipeline ends.
  package var failure: ServiceFailure? { didSet { noteChange() } }
  /// Whether the four properties above are empty; the hot path checks only this.
  private(set) var hasOnlyLines = true
  private let anchor = Anchor()

  package init() {}

  /// How many bytes will be written.
  @inlinable package var byteCount: Int { lines.count &+ lent.byteCount }

  /// Whether the lines should be written before more is served.
  @inlinable package var isFull: Bool {
    lines.count >= Self.byteCountMax || lent.byteCount >= Self.lentByteCountMax
  }

  private mutating func noteChange() {
    hasOnlyLines = notes.isEmpty && dropped.isEmpty && ledger == nil && failure == nil
  }

  /// Forgets the lines, which have been written.
  @inline(__always)
  package mutating func removeLines() {
    if !lent.isEmpty { lent.removeAll() }
    if lines.count <= Self.keptByteCountMin / 4 {
      lines.removeAll(keepingCapacity: Self.keptByteCountMin)
    } else {
      lines.removeAll(keepingCapacity: 4 &* lines.count)
    }
  }

  /// Forgets the lines and keeps no more memory than is usual.
  package mutating func shrink() {
    lines.removeAll(keepingCapacity: Self.keptByteCountMin)
  }
}
