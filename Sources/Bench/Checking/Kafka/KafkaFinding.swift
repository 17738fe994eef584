package typealias KafkaFindings = Findings<KafkaAnomaly, KafkaFinding>

/// One occurrence of a kafka anomaly; operations are indices in the history.
package enum KafkaFinding {
  // Found by `ReadChecks`.

  /// A poll returned a value that was never sent to its key.
  case neverSent(ValueID, poll: Int)
  /// A poll returned a value before its send was invoked.
  case readBeforeSend(ValueID, poll: Int)
  /// A poll returned a value whose send had failed.
  case refusedButRead(ValueID, poll: Int)
  /// A poll has an empty list for a key of which no poll returned a record.
  case emptyList(KeyNumber, poll: Int)

  // Found by `LogChecks`.

  /// A value is at several offsets, and one reply lists two of them.
  case listedTwice(ValueID, offsets: [Int64], RecordLocation, RecordLocation)
  /// A value is at several offsets, but no reply lists it twice.
  case moved(ValueID, offsets: [Int64])
  /// An offset holds `valueCount` values, among them these two.
  case conflict([ValueID], offset: Int64, valueCount: Int)
  /// No poll returned an acknowledged value, although one returned `laterRead`.
  case lost(VersionOrder.Entry, laterRead: VersionOrder.Entry?)
  /// No poll returned an acknowledged value; `lastPolled` is the last record of its key that one did.
  case unseen(ValueID, lastPolled: RecordLocation?, hasNodeStopped: Bool, hasFinalPollFailed: Bool)
  /// A value was sent after `high` had been acknowledged, and got a lower offset.
  case sentLaterBelow(low: ValueID, high: ValueID)

  // Found by `ClientChecks`.

  /// The second of a client's successive sends to a key did not get a higher offset.
  case sendWentBack(ValueID, ValueID, send: Int)
  /// Entries lie between two records that a client read in succession.
  case skip(from: RecordLocation, to: RecordLocation, [VersionOrder.Entry])
  /// The second of two records that a client read in succession is not higher in the log.
  case stepBack(from: RecordLocation, to: RecordLocation, isSameValue: Bool, isFirstOfLog: Bool)

  // Found by `CommitChecks`.

  case wrongCommit(WrongCommit)

  // Found by `KafkaBugSearch`.

  /// A poll returned a value before it was sent, below the lowest offset acknowledged for its key.
  case earlierRecord(ValueID, offset: Int64, poll: Int, lowestAcknowledged: Int64)
}

/// A reply to `list_committed_offsets` that lacks a commit of its node, or is below it.
package struct WrongCommit {
  package let key: KeyNumber
  /// The key's last commit that the node acknowledged before `list` began.
  package let commit: Int
  package let list: Int
  /// The offset in the reply; `nil` if the reply lacks the key.
  package let listed: Int64?
}

/// One record in the reply to a poll.
package struct RecordLocation {
  package let poll: Int
  package let key: KeyNumber
  /// The record's index in the list of its key.
  package let index: Int
}

/// A systematic bug that the records of a whole run show.
package enum KafkaBug: Equatable {
  /// Polls list records as `[message, offset]`.
  case swappedPairs
  /// Polls of a key return the records of other keys.
  case sharedLog
  /// Polls number the records of each reply from 0.
  case repliesCountFromZero
  /// Every acknowledged offset is this much higher than the polled one.
  case shiftedOffsets(Int64)
  /// Polls begin one record after the requested offset.
  case lateStarts
  /// Polls went on to commit their records, and none of those commits succeeded.
  case failedCommits
  /// Only polls without records succeeded, and no recorded lines show which request of the others failed.
  case failedPollsOrCommits
}
