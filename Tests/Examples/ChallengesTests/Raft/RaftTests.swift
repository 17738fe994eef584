import FastJSONCoding
import Testing

@testable import MKChallenges

/// Tests Raft's rules on a single node, for cases that a simulated cluster reaches only once in
/// many thousand runs.
@Suite struct RaftTests {
  private static let names = ["n0", "n1", "n2", "n3", "n4"]

  private func entry(_ number: Int, term: Int) -> Entry {
    Entry(term: term, proposal: Proposal(incarnation: 1, number: number, oldest: 1, request: .null))
  }

  /// Lets a node start an election, and grants it a majority.
  private func elect(_ raft: inout Raft, at time: Duration) {
    raft.tick(at: time)
    for isPreVote in [true, false] {
      let candidacy = isPreVote ? raft.term + 1 : raft.term
      for voter in ["n1", "n2"] {
        let vote = Vote(
          term: 0, candidacy: candidacy, isPreVote: isPreVote, isGranted: true, incarnation: 2)
        raft.receive(vote, from: voter, at: time)
      }
    }
  }

  private func answer(_ raft: inout Raft, matched: Int, at time: Duration) {
    for name in ["n1", "n2"] {
      let answer = AppendReply(
        term: raft.term, matched: matched, round: 0, isMember: true, incarnation: 2)
      raft.receive(answer, from: name, at: time)
    }
  }

  /// A majority for an entry of a former term commits nothing, because a node with a later entry
  /// may be elected and replace it (figure 8 of the paper).
  @Test func onlyAnEntryOfTheLeadersOwnTermAdvancesTheCommitIndex() {
    var raft = Raft("n0", of: Self.names, incarnation: 1, seed: 1, at: .zero)
    elect(&raft, at: .zero)
    #expect(raft.role == .leader && raft.term == 1)
    raft.write(entry(1, term: 1).proposal)
    let request = VoteRequest(
      term: 2, isPreVote: false, last: Position(), isMember: false, founder: nil, sender: 3,
      incarnation: 0)
    raft.receive(request, from: "n3", at: .zero)
    #expect(raft.role == .follower && raft.committed == 0)
    elect(&raft, at: .seconds(10))
    #expect(raft.role == .leader && raft.term == 3 && raft.log.last == Position(term: 3, index: 3))
    answer(&raft, matched: 2, at: .seconds(10))
    #expect(raft.committed == 0)
    answer(&raft, matched: 3, at: .seconds(10))
    #expect(raft.committed == 3)
  }

  private func append(
    _ entries: [Entry], after previous: Position = Position(), term: Int, committed: Int = 0
  ) -> Append {
    Append(
      term: term, previous: previous, entries: entries, committed: committed, round: 0,
      hasQuorum: true, founder: 9, state: nil)
  }

  @Test func theLeaderOfAFormerTermIsIgnored() {
    var raft = Raft("n1", of: Self.names, incarnation: 1, seed: 1, at: .zero)
    let entries = [entry(1, term: 5), entry(2, term: 5)]
    _ = raft.receive(append(entries, term: 5), from: "n2", at: .zero)
    _ = raft.receive(append([entry(7, term: 3)], term: 3), from: "n0", at: .zero)
    #expect(raft.log.last == Position(term: 5, index: 2))
    #expect(raft.reachableLeader == "n2")
  }

  /// Entries beyond those that the leader sent may come from another leader.
  @Test func aFollowerCommitsOnlyEntriesThatMatchTheLeaders() {
    var raft = Raft("n1", of: Self.names, incarnation: 1, seed: 1, at: .zero)
    let entries = (1...3).map { entry($0, term: 1) }
    _ = raft.receive(append(entries, term: 1), from: "n2", at: .zero)
    let first = Position(term: 1, index: 1)
    _ = raft.receive(append([], after: first, term: 2, committed: 3), from: "n0", at: .zero)
    #expect(raft.log.last.index == 3 && raft.committed == 1)
    // A committed entry is never replaced, whichever node sends a conflicting one.
    _ = raft.receive(append([entry(8, term: 2)], term: 2, committed: 3), from: "n0", at: .zero)
    #expect(raft.log.term(at: 1) == 1 && raft.committed == 1)
  }
}
