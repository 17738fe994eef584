import FastJSON
import MKLinePipeline
import MKPlatform

/// What a node has emitted since its last turn.
///
/// It is one value, because the runtime checks each access to a variable of an actor.
struct NodeOutput: ~Copyable {
  /// Complete lines that wait to be written.
  var lines: JSONEmitter = JSONEmitter(capacity: 4096)
  /// The number of replies so far.
  var replyCount: Int = 0
  /// The number of bytes written in earlier turns.
  private(set) var written: WrittenOutput = WrittenOutput()

  /// Moves the lines to the outbox.
  mutating func move(into outbox: inout Outbox, at now: Instant) {
    written.add(lines.count, at: now)
    if outbox.lines.count == 0 {
      swap(&lines, &outbox.lines)
    } else {
      outbox.lines.literal(lines.bytes)
      lines.removeAll(keepingCapacity: 4 * Outbox.byteCountMax)
    }
  }
}
