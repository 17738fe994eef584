/// A kind of protocol violation, as opposed to an incorrect result.
///
/// Each kind is a single object. The kinds common to all workloads are declared below, and a workload adds
/// its own in an extension.
package final class ProtocolViolationKind: Sendable {
  /// The effect that a violation has in Maelstrom.
  package enum Consequence: Sendable {
    /// The thread that reads the node's stdout exits, so all later output is ignored.
    case mutesNode
    /// The operation's outcome is indeterminate, and its client is replaced.
    case leavesOperationOpen
    /// The checker gives up, and the verdict is unknown.
    case leavesVerdictOpen
    /// Maelstrom ignores the violation.
    case isIgnored
    /// The test fails with an exception (exit status 255).
    case failsTest
  }

  /// The name used in reports, such as `not-json`.
  package let name: String
  package let consequence: Consequence
  /// What is wrong, in one plain sentence.
  package let rule: String
  /// How Maelstrom would react, in one plain sentence.
  package let verdictOfMaelstrom: String
  /// Whether a correct node can also trigger this kind, for example when it is paused or slow.
  package let isAdvisory: Bool

  /// Whether Maelstrom can report a valid run despite this violation, which no correct node commits.
  package var isToleratedViolation: Bool {
    !isAdvisory && (consequence == .isIgnored || consequence == .leavesOperationOpen)
  }

  /// Creates a kind of violation.
  ///
  /// If `verdictOfMaelstrom` is `nil`, the standard sentence for the consequence is used.
  package init(
    _ name: String, _ consequence: Consequence, _ rule: String, verdictOfMaelstrom: String? = nil,
    isAdvisory: Bool = false
  ) {
    self.name = name
    self.consequence = consequence
    self.rule = rule
    self.isAdvisory = isAdvisory
    self.verdictOfMaelstrom = verdictOfMaelstrom ?? consequence.verdictOfMaelstrom
  }
}

extension ProtocolViolationKind: CustomStringConvertible {
  package var description: String { name }
}

extension ProtocolViolationKind: Hashable {
  package static func == (left: ProtocolViolationKind, right: ProtocolViolationKind) -> Bool {
    left === right
  }

  package func hash(into hasher: inout Hasher) { hasher.combine(ObjectIdentifier(self)) }
}

extension ProtocolViolationKind.Consequence {
  fileprivate var verdictOfMaelstrom: String {
    switch self {
    case .mutesNode:
      "Maelstrom stops reading such a node's stdout: it is mute for the rest of the test."
    case .leavesOperationOpen:
      "Maelstrom takes the operation for one that may have happened, and replaces the client."
    case .leavesVerdictOpen: "Maelstrom's checker gives up: its verdict is unknown."
    case .isIgnored: "Maelstrom passes over it."
    case .failsTest: "Maelstrom's test fails, whatever was answered before."
    }
  }
}

extension ProtocolViolationKind {
  package static let notJSON = ProtocolViolationKind(
    "not-json", .mutesNode,
    "Each line on stdout is a message in JSON; what is meant for people belongs on stderr.")
  package static let blankLine = ProtocolViolationKind(
    "blank-line", .mutesNode,
    "A line on stdout is blank: a newline too many, or threads that write at the same time.")
  package static let notAMessage = ProtocolViolationKind(
    "not-a-message", .mutesNode,
    "A message has the keys src, dest and body, an integer id if it likes, and no others.")
  package static let unknownSource = ProtocolViolationKind(
    "unknown-source", .mutesNode, "A message comes from a node that does not exist.")
  package static let foreignSource = ProtocolViolationKind(
    "foreign-source", .isIgnored, "A message has another name in src than its sender's.")
  package static let unknownDestination = ProtocolViolationKind(
    "unknown-destination", .mutesNode, "A message goes to a node that never existed.")
  package static let clientGone = ProtocolViolationKind(
    "client-gone", .mutesNode,
    "A reply goes to a client that is gone: it gave up after 5 s, or crashed after its answer.")
  package static let secondInitOK: ProtocolViolationKind = ProtocolViolationKind(
    "second-init-ok", .mutesNode,
    "The node's init was answered twice. A library such as Maelstrom's for Go answers init itself, so an "
      + "init handler must not reply.",
    verdictOfMaelstrom:
      "Maelstrom closes the client that sent init after the first answer. If the second one "
      + "arrives later than that, Maelstrom stops reading the node's stdout.")
  package static let earlyMessage: ProtocolViolationKind = ProtocolViolationKind(
    "early-message", .isIgnored,
    "The node wrote to a peer right after init, when the peer may not have been started yet. Wait "
      + "for the first message that is not init, or for a second.",
    verdictOfMaelstrom:
      "Maelstrom starts nodes in parallel. In a run in which the peer is not there yet, it stops "
      + "reading the sender's stdout.")
  package static let trailingBytes = ProtocolViolationKind(
    "trailing-bytes", .isIgnored, "Something follows the message on its line.")
  package static let notUTF8 = ProtocolViolationKind(
    "not-utf8", .isIgnored, "A line on stdout has bytes that are not UTF-8.",
    verdictOfMaelstrom: "Maelstrom reads U+FFFD in their place and goes on.")
  package static let controlCharacter = ProtocolViolationKind(
    "control-character", .isIgnored,
    "A string on stdout has a control character, such as a tab, that is not escaped.",
    verdictOfMaelstrom: "Maelstrom takes it; other readers of JSON do not (RFC 8259 § 7).")
  package static let malformedReply = ProtocolViolationKind(
    "malformed-reply", .leavesOperationOpen,
    "The body of a reply is not of the form that its request calls for.")
  package static let unexpectedReply = ProtocolViolationKind(
    "unexpected-reply", .isIgnored,
    "A reply answers no request that its client has under way.")
  package static let lateReply: ProtocolViolationKind = ProtocolViolationKind(
    "late-reply", .isIgnored, "A reply arrived after its request had timed out.", isAdvisory: true)
  package static let flood: ProtocolViolationKind = ProtocolViolationKind(
    "flood", .isIgnored,
    "The node sends a flood of messages and answers few requests or none, as a retry loop without "
      + "a pause does.",
    verdictOfMaelstrom: "Maelstrom keeps every message, and may run out of memory.",
    isAdvisory: true)
  package static let notPaused: ProtocolViolationKind = ProtocolViolationKind(
    "not-paused", .isIgnored,
    "The node kept writing while it was paused, so its work is done by a process that the bench "
      + "cannot reach, such as one in a container. Pauses, kills and figures of memory and "
      + "processor time miss that process.",
    verdictOfMaelstrom: "Maelstrom's verdict does not depend on it.", isAdvisory: true)
  package static let endlessLine = ProtocolViolationKind(
    "endless-line", .mutesNode,
    "A line on stdout has no end: the bench reads no more than "
      + "\(InputBuffer.lineByteCountMax >> 20) MiB of one.",
    verdictOfMaelstrom: "Maelstrom reads on until its memory is full.")
  package static let noNewline = ProtocolViolationKind(
    "no-newline", .isIgnored,
    "What the node wrote on stdout last has no newline behind it, and is no line.",
    verdictOfMaelstrom: "Maelstrom reads lines: it waits for the newline, too.")
  package static let restless = ProtocolViolationKind(
    "talks-when-idle", .isIgnored,
    "The nodes go on talking to each other long after anything new has come.",
    verdictOfMaelstrom: "Maelstrom counts what they say then, too, in msgs-per-op.",
    isAdvisory: true)
  package static let silent = ProtocolViolationKind(
    "silent", .isIgnored,
    "The node has answered none of its clients for 5 s: it does not read on, or does not flush its "
      + "stdout after each line.",
    verdictOfMaelstrom: "Maelstrom's clients wait 5 s for each reply: each operation times out.",
    isAdvisory: true)
  package static let outputClosed = ProtocolViolationKind(
    "stdout-closed", .mutesNode, "The node closed its stdout and went on.")
  package static let inputClosed = ProtocolViolationKind(
    "stdin-closed", .mutesNode,
    "The node closed its stdin and went on: no request reaches it any more.",
    verdictOfMaelstrom:
      "Maelstrom can send it nothing any more, and each operation times out.")
  package static let exited = ProtocolViolationKind(
    "exited", .failsTest, "The node ended before the test did.")
  package static let notInitialized = ProtocolViolationKind(
    "not-initialized", .failsTest,
    "The node was started again, and did not answer init with init_ok within 10 s.")

  /// The kinds that are common to all workloads.
  package static let all = [
    notJSON, blankLine, notAMessage, unknownSource, foreignSource, unknownDestination, clientGone,
    trailingBytes, notUTF8, controlCharacter, malformedReply, unexpectedReply, endlessLine,
    noNewline, restless, secondInitOK, earlyMessage, lateReply, flood, notPaused,
    silent, outputClosed, inputClosed, exited, notInitialized,
  ]
}
