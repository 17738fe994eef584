/// A property of one example of an anomaly that supports some causes and rules out others.
package enum Symptom: Sendable {
  // Where and when. Unless a check sets one of a pair, the operations in the evidence decide.

  /// The operations ran on different nodes.
  case acrossNodes
  /// The operations ran on the same node.
  case oneNode
  /// Two of the operations overlapped in time.
  case concurrent
  /// Each of the operations ended before the next one began.
  case sequential

  // Direction.

  /// A sum is what a missing update would give.
  case tooLow
  /// A sum is what an update that counts twice would give.
  case tooHigh
  /// A record was sent only after a higher offset had been polled.
  case late
  /// The read came so soon after the write that a correct cluster may still have been spreading it.
  case soonAfterWrite
  /// The value had been replaced before the read began.
  case stale
  /// The reading transaction itself writes the value in a later step.
  case future

  // What became of an update.

  /// No node shows it.
  case notStored
  /// Another node shows it, and this one never did.
  case notReceived
  /// A node showed it, and later did not.
  case vanished
  /// The node shows exactly the updates of its own clients.
  case ownUpdatesOnly
  /// The node shows exactly the positive deltas.
  case positiveOnly

  // The value.

  /// It is the first of its log, or comes before any update.
  case first
  /// It directly follows an equal one.
  case repeated
  /// Two nodes returned the same values in the same order.
  case sameSequence
  /// One reply lists it twice.
  case storedTwice
  /// Its position differs from one reply to another.
  case moved
  /// Both of two conflicting values were acknowledged.
  case acknowledged
  /// Only a poll shows one of two conflicting values, or another commit followed this one.
  case replaced
  /// It is what a language gives for a missing entry: null, 0, an empty string.
  case placeholder
  /// Clients send such values, but this one does not belong to this key or request.
  case misplaced
  /// No client sends such values.
  case malformed

  // The operations.

  /// A request was refused with a definite error.
  case refused
  /// A request got a reply that is neither the expected one nor a definite error.
  case wrongReply
  /// A request got no reply.
  case unanswered
  /// The offending read lacks an earlier write of its own transaction.
  case afterOwnWrite
  /// The offending operation is a compare-and-set.
  case compareAndSet
  /// No read returned the value until the end of the run.
  case neverReturned
  /// A final poll of the record's key failed, or the last polls on its node did.
  case failedFinalPoll

  // What the messages of the services show; see `ServiceEvidence`.

  /// A service stored the value, and kept it.
  case stored
  /// A write replaced one that had been issued after it.
  case lateWrite
  /// A later write erased the value.
  case erasingWrite
  /// A compare-and-set erased the value.
  case erasingCompareAndSet
  /// A service refused the writes of the value.
  case refusedWrite
  /// `seq-kv` answered a read from an old state.
  case staleRead
  /// The node wrote to `seq-kv` around that read, without changing anything.
  case idleWrite
  /// `lww-kv` answered a read from a replica that lacked a write.
  case staleReplica
  /// A write replaced a value that its node had not read.
  case lostUpdate

  /// A read counts as `soonAfterWrite` for this long: half of Maelstrom's time for recovery.
  static let convergenceNanoseconds: Int64 = 5_000_000_000

  /// Classifies a value that no client wrote, given as JSON.
  static func ofUnwritten(_ value: String) -> Symptom {
    if ["null", "0", "-1", "\"\"", "false", "{}", "[]"].contains(value) { return .placeholder }
    return UInt32(value) == nil ? .malformed : .misplaced
  }
}
