import FastJSON
import MKPlatform

// A receiver drops a line that exceeds its limit, so a sender must never build one. Every size follows from
// the line limit:
//
// - A send or a commit is accepted only if a message that contains nothing else fits into a line.
// - Several updates and acknowledgements share a message only up to a third of a line. The rest is left to
//   networks that re-encode messages with whitespace and escapes.

/// The sizes of the messages to a node.
struct MessageLimits {
  /// An upper bound for the fields of a message and the network's `id`, without names and array elements.
  private static let fieldsByteCount: Int = 288
  /// An upper bound for the update of one log, without its key and its records.
  private static let partByteCount: Int = 128
  /// The allowance for a record's offset and brackets, and for whitespace that a network adds.
  private static let recordAllowance: Int = 96
  /// An upper bound for one acknowledged number and its comma.
  static let acknowledgementByteCount: Int = 21

  /// The longest line that the receiver reads.
  var lineByteCountMax: Int
  /// An upper bound for a message without acknowledgements and updates.
  let envelopeByteCount: Int

  /// Creates the limits for messages between the nodes with these names.
  init(lineByteCountMax: Int, names: [[UInt8]]) {
    self.lineByteCountMax = lineByteCountMax
    let nameByteCount: Int = names.map { Self.escapedByteCount(of: $0.bytes) }.max() ?? 0
    envelopeByteCount = Self.fieldsByteCount + 2 * nameByteCount
  }

  /// The lowest line limit with which the nodes can exchange messages.
  var lineByteCountMin: Int { envelopeByteCount + Self.partByteCount + Self.recordAllowance }

  /// Returns the size up to which a message is filled, given the preferred size.
  func combinedByteCountMax(preferring byteCount: Int) -> Int {
    min(byteCount, lineByteCountMax / 3)
  }

  /// Returns whether a record of this size, or a commit if the size is 0, can be replicated.
  func admits(payloadByteCount: Int, key: RawSpan) -> Bool {
    lineByteCountMin + Self.escapedByteCount(of: key) + payloadByteCount <= lineByteCountMax
  }

  /// Returns an upper bound for the update of a log, without its records.
  static func partByteCount(key: RawSpan) -> Int { partByteCount + escapedByteCount(of: key) }

  /// Returns an upper bound for the contents of the JSON string with these bytes.
  private static func escapedByteCount(of text: RawSpan) -> Int {
    var byteCount: Int = 0
    for position in 0..<text.byteCount {
      switch text.byte(at: position) {
      case ..<0x20: byteCount += 6
      case UInt8(ascii: "\""), UInt8(ascii: "\\"): byteCount += 2
      // The first of three bytes that may be a lone surrogate, which is written as `\ud800`.
      case 0xED: byteCount += 4
      default: byteCount += 1
      }
    }
    return byteCount
  }
}
