/// The anomalies of the kafka workload, with the names from `jepsen.tests.kafka`.
///
/// The cases are in the order of the report: an anomaly comes before those that it can cause.
package enum KafkaAnomaly: String, CaseIterable, Sendable {
  /// The node had records before the first request, which explains all other anomalies.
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
  /// A poll named a key with an empty list, and no poll returned a record of it: Jepsen's checker then
  /// takes the last element of an empty list and fails.
  case emptyList = "empty-list"
  /// Maelstrom does not check committed offsets.
  case forgottenCommit = "forgotten-commit"
  case lowerCommit = "lower-commit"
  /// Reported, but never a violation, as in Jepsen.
  case realtimeWriteCycle = "G0-realtime"
}
