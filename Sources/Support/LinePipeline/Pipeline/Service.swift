import MKPlatform

/// The node-specific part of the pipeline, which turns input lines into replies.
///
/// Parsing shares no state, so two threads may parse at once. Only one thread at a time executes, in the
/// order of the lines.
///
/// The pipeline calls a service once per batch, not once per request. The loops over lines and over requests
/// belong to the service, so they are compiled together with the code that they call.
@usableFromInline
package protocol Service: ~Copyable, SendableMetatype {
  associatedtype Parser: LineParser, ~Copyable

  /// Whether two threads may share the work from now on.
  ///
  /// A shareable service sets timers only in `fireTimers`, because the thread that waits for input must know
  /// when the next timer is due.
  var isShareable: Bool { get }

  /// When the next timer is due; nil if none is set.
  var nextDeadline: Instant? { get }

  /// Executes messages in order, starting at `index`, and emits their replies into the outbox.
  ///
  /// It executes at least one message, and stops at the latest when the outbox is full.
  ///
  /// - Parameter lines: the text that the batch was parsed from.
  /// - Returns: the index of the first message that was not executed.
  mutating func execute(
    _ batch: borrowing Parser.Batch, from index: Int, of lines: RawSpan,
    into outbox: inout Outbox
  ) -> Int

  /// Fires the timers that are due at `now`.
  mutating func fireTimers(at now: Instant, into outbox: inout Outbox)

  /// Emits the service's last lines; called after the last message is executed.
  ///
  /// - Returns: whether that was all. Otherwise the outbox is written, and the call is repeated while the output
  ///   works. If the outbox is expendable, it is repeated only until the `StopDeadline` has passed.
  mutating func emitLastLines(at now: Instant, into outbox: inout Outbox) -> Bool

  /// Releases the service's resources; called once, after the last reply is written.
  ///
  /// - Returns: the failure if something could not be persisted.
  mutating func end() -> ServiceFailure?
}

extension Service where Self: ~Copyable {
  package mutating func emitLastLines(at now: Instant, into outbox: inout Outbox) -> Bool { true }
  package mutating func end() -> ServiceFailure? { nil }
}

/// Parses lines into messages.
@usableFromInline
package protocol LineParser: ~Copyable {
  associatedtype Batch: MessageBatch, ~Copyable

  /// Creates a parser for one thread; it drops lines that are longer than the limit.
  ///
  /// The pipeline may pass only the beginning of such a line, which still exceeds the limit.
  init(lineByteCountMax: Int)

  /// Parses at least one line between two positions, until the batch has `messageCountMax`
  /// messages or is otherwise full, or no line is left.
  ///
  /// - Parameters:
  ///   - text: complete lines, each with its line feed. The pipeline puts at least
  ///     `LineFeed.slackByteCount` bytes of padding after them.
  ///   - drop: receives each line that cannot be answered.
  /// - Returns: the position of the first line that was not parsed.
  mutating func parse(
    _ text: RawSpan, from position: Int, to end: Int, atMost messageCountMax: Int,
    into batch: inout Batch, drop: (LineProblem, RawSpan) -> Void
  ) -> Int
}

/// Parsed messages that wait to be executed.
@usableFromInline
package protocol MessageBatch: ~Copyable {
  /// Creates an empty batch.
  init()
  var count: Int { get }
  /// Removes all messages and retains a bounded capacity.
  mutating func removeAll()
}
