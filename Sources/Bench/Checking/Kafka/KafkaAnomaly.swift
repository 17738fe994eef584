/// What a run can have got wrong, under the names that Jepsen's `jepsen.tests.kafka` gives it.
///
/// The cases are in the order of the report: an anomaly comes before those that it can cause.
package enum KafkaAnomaly: String, AnomalyKind {
  /// The node had records before the first request: whatever else is odd comes from that.
  case earlierRecords = "earlier-records"
  /// A value was polled that was never sent: Jepsen's checker then gives up, and the verdict is unknown.
  case noWriter = "no-writer-of"
  case realtimeCycle = "G1c-realtime"
  case abortedRead = "G1a"
  case inconsistentOffsets = "inconsistent-offsets"
  case duplicate
  case intNonmonotonicPoll = "int-nonmonotonic-poll"
  case nonmonotonicPoll = "nonmonotonic-poll"
  case intPollSkip = "int-poll-skip"
  case pollSkip = "poll-skip"
  case lostWrite = "lost-write"
  case unseen
  case nonmonotonicSend = "nonmonotonic-send"
  /// A poll named a key with an empty list, and none ever showed a record of it: Jepsen's checker takes
  /// the last of no records and fails.
  case emptyList = "empty-list"
  /// Reported, and never held against a node, as in Jepsen.
  case realtimeWriteCycle = "G0-realtime"
}
