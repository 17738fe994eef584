import MKChecking

extension KafkaAnomaly: AnomalyKind {
  package var consequence: AnomalyConsequence {
    switch self {
    case .realtimeWriteCycle: .none
    case .forgottenCommit, .lowerCommit: .tolerated
    case .noWriter:
      .unknown(
        because: "A value was polled that was never sent: Maelstrom's checker then gives up.",
        endsAnalysis: true)
    case .earlierRecords:
      .unknown(
        because: "The node had records before any were sent, so this run cannot be judged.",
        endsAnalysis: true)
    case .emptyList:
      .unknown(
        because:
          "A poll answered with an empty list for a key of which no poll ever returned a record: "
          + "Maelstrom's checker then gives up. Omit keys without new records from msgs.",
        endsAnalysis: true)
    default: .invalid
    }
  }

  package var needsFinalRead: Bool { self == .unseen || self == .emptyList }

  package var rule: String {
    switch self {
    case .duplicate: "A value that was sent once is stored at exactly one offset of its key."
    case .inconsistentOffsets: "Each offset of a key holds one value, which never changes."
    case .lostWrite:
      "If a poll returned an offset of a key, every acknowledged lower offset is returned by some "
        + "poll."
    case .unseen: "Every acknowledged value has been returned by some poll when the run ends."
    case .pollSkip: "A client's next poll of a key continues with the next record that exists."
    case .nonmonotonicPoll:
      "A client's next poll of a key never goes back, unless the key was reassigned."
    case .intPollSkip: "A poll's reply omits no record between its first and last record of a key."
    case .intNonmonotonicPoll: "A poll's reply lists the records of a key by increasing offset."
    case .nonmonotonicSend: "One client's successive sends to a key get increasing offsets."
    case .abortedRead: "A value whose send was refused with a definite error is never returned."
    case .realtimeCycle: "No poll returns a value before it has been sent."
    case .realtimeWriteCycle:
      "A value that is sent after another was acknowledged gets a higher offset. (This is only a "
        + "hint: Maelstrom does not require it.)"
    case .noWriter: "A poll returns only values that were sent to that key."
    case .forgottenCommit:
      "Once a node has acknowledged a commit of a key, its list_committed_offsets returns that key."
    case .lowerCommit:
      "list_committed_offsets returns at least the last offset that the same node has acknowledged "
        + "as committed."
    case .earlierRecords: "A run begins with a node that has no records."
    case .emptyList:
      "If a poll returns an empty list for a key, some other poll returns a record of that key. "
        + "(The protocol does not require this, but Maelstrom's checker does.)"
    }
  }

  package var gist: String? {
    switch self {
    case .duplicate: "one value at several offsets"
    case .inconsistentOffsets: "several values at one offset"
    case .lostWrite: "an acknowledged value that no poll returns"
    case .intNonmonotonicPoll: "records out of order"
    case .noWriter: "a value that was never sent"
    default: nil
    }
  }
}
