import FastJSONCoding

// These are the messages between Raft nodes. A node that sees a later term than its own advances to
// it.

/// A request for a pre-vote or a vote.
struct VoteRequest: Codable {
  /// The term for which the sender is a candidate.
  let term: Int
  /// Whether this is a pre-vote, which does not change the receiver's term or vote.
  let isPreVote: Bool
  /// The end of the candidate's log.
  let last: Position
  let isMember: Bool
  /// The incarnation of the first leader of the candidate's cluster, if it knows one.
  let founder: Int?
  /// The candidate's incarnation.
  let sender: Int
  /// The receiver's incarnation as the candidate knows it, or 0.
  let incarnation: Int

  private enum CodingKeys: String, CodingKey {
    case term
    case isPreVote = "isTrial"
    case last, isMember, founder, sender
    case incarnation = "life"
  }
}

/// The reply to a `VoteRequest`.
struct Vote: Codable {
  /// The sender's own term.
  let term: Int
  /// The term of the request.
  let candidacy: Int
  let isPreVote: Bool
  let isGranted: Bool
  let incarnation: Int

  private enum CodingKeys: String, CodingKey {
    case term, candidacy
    case isPreVote = "isTrial"
    case isGranted
    case incarnation = "life"
  }
}

/// The leader's AppendEntries message, which also serves as a heartbeat.
struct Append: Codable {
  let term: Int
  /// The position of the entry that precedes `entries` in the leader's log.
  let previous: Position
  let entries: [Entry]
  /// The leader's commit index.
  let committed: Int
  /// The leader's latest round of leadership confirmation.
  let round: Int
  /// Whether a majority has replied to the leader recently.
  let hasQuorum: Bool
  /// The incarnation of the cluster's first leader.
  let founder: Int?
  /// A snapshot that includes all entries up to `previous`, if the leader has discarded them.
  let state: RawJSON?

  private enum CodingKeys: String, CodingKey {
    case term, previous, entries, committed, round
    case hasQuorum = "isFollowed"
    case founder, state
  }
}

/// The reply to an `Append`.
struct AppendReply: Codable {
  let term: Int
  /// The index up to which the sender's log matches the leader's.
  let matched: Int
  let round: Int
  let isMember: Bool
  let incarnation: Int

  private enum CodingKeys: String, CodingKey {
    case term, matched, round, isMember
    case incarnation = "life"
  }
}

/// Proposals that a node forwards to the leader.
struct Proposals: Codable {
  let proposals: [Proposal]
}
