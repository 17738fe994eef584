// What is said of each anomaly: what it does to the verdict, the rule that it breaks, and what usually
// causes it.

extension KafkaAnomaly {
  package var consequence: AnomalyConsequence {
    switch self {
    case .realtimeWriteCycle: .none
    case .noWriter:
      .unknown(
        because: "A value was polled that was never sent: Maelstrom's checker then gives up.",
        endsAnalysis: true)
    case .earlierRecords:
      .unknown(
        because:
          "The node had records before any were sent, and so nothing can be said of this run.",
        endsAnalysis: true)
    case .emptyList:
      .unknown(
        because:
          "A poll answered with an empty list for a key of which no poll ever returned a record: "
          + "Maelstrom's checker then gives up. Leave out of msgs the keys that have nothing new.",
        endsAnalysis: true)
    default: .invalid
    }
  }

  package var isOfTheEnd: Bool { self == .unseen || self == .emptyList }

  /// The rule that was broken, in one sentence.
  package var rule: String {
    switch self {
    case .duplicate:
      "A value that was sent once stands at one offset of its key."
    case .inconsistentOffsets:
      "An offset of a key holds one value, and always the same."
    case .lostWrite:
      "If a poll returned an offset of a key, every acknowledged lower offset is returned by some "
        + "poll."
    case .unseen:
      "Every acknowledged value has been returned by some poll when the run ends."
    case .pollSkip:
      "A client's next poll of a key goes on with the next record that exists."
    case .nonmonotonicPoll:
      "A client's next poll of a key never goes back, unless the key was assigned anew."
    case .intPollSkip:
      "A reply to a poll leaves out no record between the first and the last that it lists of a "
        + "key."
    case .intNonmonotonicPoll:
      "A reply to a poll lists the records of a key with rising offsets."
    case .nonmonotonicSend:
      "What one client sends to a key one after the other gets rising offsets."
    case .abortedRead:
      "A value whose send was refused with a definite error is never returned."
    case .realtimeCycle:
      "No poll returns a value before it has been sent."
    case .realtimeWriteCycle:
      "A value that is sent after another was acknowledged gets a higher offset. (Maelstrom does "
        + "not ask for this: it is a hint, not a fault.)"
    case .noWriter:
      "A poll returns only values that were sent to that key."
    case .earlierRecords: "A run begins with a node that has no records."
    case .emptyList:
      "A key that a poll answers with an empty list has a record that another poll returns. "
        + "(Maelstrom does not ask for this, but its checker needs it.)"
    }
  }

  package var causes: [Cause] {
    switch self {
    case .duplicate:
      [
        Cause(
          "a node passes a record on again that had been stored the first time",
          needs: .severalNodes),
        Cause("two nodes store one send", needs: .severalNodes),
        Cause("one send is appended twice"),
      ]
    case .inconsistentOffsets:
      [
        Cause(
          "two sends at once take the same next offset, which is read and raised without a lock",
          needs: .overlap),
        Cause("two nodes give out offsets by themselves", needs: .severalNodes),
        Cause("a stored record is overwritten"),
      ]
    case .lostWrite:
      [
        Cause(
          "the reply is sent before the record is stored, and the store fails or is overwritten"),
        Cause("polls leave records out"),
        Cause("polls read from a copy that missed the write", needs: .severalNodes),
      ]
    case .unseen:
      [
        Cause("the record is stored where polls do not look"),
        Cause("polls return too few records for a client to get to the end"),
        Cause(
          "the node stopped answering (one bad line on stdout is enough)", needs: .openOutcomes),
      ]
    case .pollSkip:
      [
        Cause(
          "a lower offset becomes visible after a higher one has been shown", needs: .overlap),
        Cause("a poll starts behind the offset that was asked for"),
        Cause(
          "a commit was refused, so that the client forgot what it had polled", needs: .refusals),
      ]
    case .nonmonotonicPoll:
      [
        Cause(
          "a poll starts below the offset that was asked for, or ignores it and starts at the "
            + "committed one")
      ]
    case .intPollSkip:
      [
        Cause("records are collected while others are being stored", needs: .overlap),
        Cause("some records are filtered out, or polls are answered from a cache"),
      ]
    case .intNonmonotonicPoll:
      [
        Cause(
          "records are returned in the order in which they arrived, from a hash table or from "
            + "several lists, and not sorted by offset")
      ]
    case .nonmonotonicSend:
      [
        Cause("offsets come from a counter that is not read and raised in one step"),
        Cause("offsets come from counters of several nodes", needs: .severalNodes),
      ]
    case .abortedRead:
      [
        Cause(
          "the send is stored first and refused after; if it is uncertain whether it happened, "
            + "answer with an indefinite code (0, 13) or not at all")
      ]
    case .realtimeCycle: [Cause("the node makes up values, or has those of an earlier run")]
    case .realtimeWriteCycle:
      [
        Cause(
          "a node gives out an offset below those of another, of which it has not heard yet",
          needs: .severalNodes),
        Cause("an offset is given out that had been left free"),
      ]
    case .noWriter:
      [
        Cause("the message was changed on its way, such as a number that comes back as a string"),
        Cause("it is stored under another key"),
        Cause("it is read from memory that was used again"),
      ]
    case .emptyList:
      [
        Cause(
          "every key that was asked for gets a list, also where there is nothing: answer "
            + "{\"msgs\":{}} in place of {\"msgs\":{\"k\":[]}}")
      ]
    case .earlierRecords:
      [
        Cause(
          "the node keeps its records in a directory that an earlier run has used: give each run "
            + "an empty one")
      ]
    }
  }
}
