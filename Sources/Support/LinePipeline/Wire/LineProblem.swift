import FastJSON

/// Why a line is dropped: an input line cannot be answered, or replies are late.
@usableFromInline
package enum LineProblem: Error, Equatable, Sendable {
  /// The line is longer than the limit, in bytes.
  case tooLong(limit: Int)
  /// The line is not JSON and does not identify its sender; the error's position is relative to the line.
  case invalidJSON(JSONError)
  /// The line is JSON, but not an object.
  case notAnObject
  /// The message has no `src`.
  case noSource
  /// The message arrived before `init` and has no `dest` to use as the reply's `src`.
  case noDestinationBeforeInit
  /// This many of the node's output lines missed their deadline, because of the node or of its reader.
  case replyDeadlineExceeded(lineCount: Int)
  /// The request was sent before the node's `Restart`, so its client may be gone.
  case sentBeforeRestart
  /// The message is from another node and cannot be used.
  case unusableMessage(reason: String)
}

extension LineProblem: CustomStringConvertible {
  @usableFromInline
  package var description: String {
    switch self {
    case .tooLong(let limit): "dropped a line of more than \(limit) bytes"
    case .invalidJSON(let error): "dropped a line that is not JSON (\(error))"
    case .notAnObject: "dropped a line that is not an object"
    case .noSource: "dropped a message without a sender in \"src\""
    case .noDestinationBeforeInit:
      "dropped a message before \"init\" that names no node in \"dest\""
    case .replyDeadlineExceeded(let lineCount):
      "dropped replies that a pause or a stall had delayed, or "
        + "replies that were not read in time: \(lineCount)"
    case .sentBeforeRestart: "dropped a client's request that was sent before this node's restart"
    case .unusableMessage(let reason): "dropped a message from another node: \(reason)"
    }
  }
}
