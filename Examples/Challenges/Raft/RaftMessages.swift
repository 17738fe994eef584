import FastJSONCoding

// What nodes of Raft say to each other. A node that hears of a later term than its own enters that.

/// "Would you vote for me?", and then "Vote for me".
struct VoteRequest: Codable {
  /// The term that is to begin.
  let term: Int
  /// Whether it is only asked what the answer would be.
  let isTrial: Bool
  /// The end of the candidate's log.
  let last: Position
  let isMember: Bool
  /// The life of the node that led the candidate's cluster first; nil: it knows of none.
  let founder: Int?
  /// The candidate's own life.
  let sender: Int
  /// The life of the receiver from which the candidate has heard; 0: from none.
  let life: Int
}

/// The answer to it.
struct Vote: Codable {
  /// The sender's own term.
  let term: Int
  /// The term that was asked about.
  let candidacy: Int
  let isTrial: Bool
  let isGranted: Bool
  let life: Int
}

/// What a leader says, new entries or not.
struct Append: Codable {
  let term: Int
  /// What stands before the entries in the leader's log.
  let previous: Position
  let entries: [Entry]
  /// The last entry that is committed.
  let committed: Int
  /// Counts up when the leader wants to know whether it still is one.
  let round: Int
  /// Whether a majority has answered the leader of late.
  let isFollowed: Bool
  /// The life of the node that led the cluster first.
  let founder: Int?
  /// The state after all entries up to `previous`, if the leader has them no more.
  let state: RawJSON?
}

/// The answer to it.
struct AppendReply: Codable {
  let term: Int
  /// An entry up to which the sender's log is as the leader's.
  let matched: Int
  let round: Int
  let isMember: Bool
  let life: Int
}

/// What a node asks the leader to write into the log.
struct Proposals: Codable {
  let proposals: [Proposal]
}
