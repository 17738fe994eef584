import FastJSONCoding
import Testing

@testable import Challenges

/// Rules of Raft that a whole cluster needs only once in many thousand runs, on one node that is told what
/// others say.
@Suite struct RaftTests {
  private static let names = ["n0", "n1", "n2", "n3", "n4"]

  private func entry(_ number: Int, term: Int) -> Entry {
    Entry(term: term, proposal: Proposal(life: 1, number: number, oldest: 1, request: .null))
  }

  /// Has a majority vote for a node, once it stands.
  private func elect(_ raft: inout Raft, at time: Duration) {
    raft.tick(at: time)
    for isTrial in [true, false] {
      let candidacy = isTrial ? raft.term + 1 : raft.term
      for voter in ["n1", "n2"] {
        let vote = Vote(
          term: 0, candidacy: candidacy, isTrial: isTrial, isGranted: true, life: 2)
        raft.receive(vote, from: voter, at: time)
      }
    }
  }

  private func answer(_ raft: inout Raft, matched: Int, at time: Duration) {
    for name in ["n1", "n2"] {
      let answer = AppendReply(
        term: raft.term, matched: matched, round: 0, isMember: true, life: 2)
      raft.receive(answer, from: name, at: time)
    }
  }

  /// That a majority has an entry of a former term commits nothing: a node that has a later one may be elected,
  /// and replace it (figure 8 of the paper).
  @Test func onlyAnEntryOfTheLeadersOwnTermShowsWhatIsCommitted() {
    var raft = Raft("n0", of: Self.names, life: 1, seed: 1, at: .zero)
    elect(&raft, at: .zero)
    #expect(raft.role == .leader && raft.term == 1)
    raft.write(entry(1, term: 1).proposal)
    let request = VoteRequest(
      term: 2, isTrial: false, last: Position(), isMember: false, founder: nil, sender: 3, life: 0)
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
      isFollowed: true, founder: 9, state: nil)
  }

  @Test func theLeaderOfAFormerTermIsNotHeard() {
    var raft = Raft("n1", of: Self.names, life: 1, seed: 1, at: .zero)
    let entries = [entry(1, term: 5), entry(2, term: 5)]
    _ = raft.receive(append(entries, term: 5), from: "n2", at: .zero)
    _ = raft.receive(append([entry(7, term: 3)], term: 3), from: "n0", at: .zero)
    #expect(raft.log.last == Position(term: 5, index: 2))
    #expect(raft.reachableLeader == "n2")
  }

  /// What a node has after the entries that it was sent may be another leader's.
  @Test func onlyWhatTheLeaderHasShownIsCommitted() {
    var raft = Raft("n1", of: Self.names, life: 1, seed: 1, at: .zero)
    let entries = (1...3).map { entry($0, term: 1) }
    _ = raft.receive(append(entries, term: 1), from: "n2", at: .zero)
    let first = Position(term: 1, index: 1)
    _ = raft.receive(append([], after: first, term: 2, committed: 3), from: "n0", at: .zero)
    #expect(raft.log.last.index == 3 && raft.committed == 1)
    // And what is committed is not taken back, whichever node says so.
    _ = raft.receive(append([entry(8, term: 2)], term: 2, committed: 3), from: "n0", at: .zero)
    #expect(raft.log.term(at: 1) == 1 && raft.committed == 1)
  }
}
