@testable import MKChallenges

/// Observes the nodes of a simulated cluster, and checks Raft's safety properties.
///
/// A simulation runs on a single thread.
final class RaftInvariants: @unchecked Sendable {
  private struct EntryID: Hashable {
    let term: Int
    let index: Int
  }

  private struct Content: Equatable {
    let previousTerm: Int?
    let incarnation: Int?
    let number: Int?
  }

  /// The first violation.
  private(set) var problem: String?
  /// The nodes that are members, by their names.
  private(set) var members: Set<String> = []

  private var leaders: [Int: Int] = [:]
  private var entries: [EntryID: Content] = [:]
  private var committed: [Int: (term: Int, content: Content)] = [:]
  /// The index up to which each incarnation's committed entries have been compared.
  private var compared: [Int: Int] = [:]

  func check(_ raft: Raft) {
    if raft.isMember { members.insert(raft.name) } else { members.remove(raft.name) }
    checkLeader(raft)
    checkLastEntry(raft)
    checkCommitted(raft)
  }

  func forget(_ name: String) { members.remove(name) }

  /// Election safety and leader completeness: a term has at most one leader, which has all
  /// committed entries.
  private func checkLeader(_ raft: Raft) {
    guard raft.role == .leader else { return }
    guard let leader = leaders[raft.term] else {
      leaders[raft.term] = raft.incarnation
      guard let last = committed.keys.max(), last > raft.log.start.index else { return }
      require(
        raft.log.term(at: last) == committed[last]?.term
          || (committed[last]?.term ?? 0) > raft.term,
        "\(raft.name) leads term \(raft.term) without entry \(last), which was committed")
      return
    }
    require(leader == raft.incarnation, "two nodes lead in term \(raft.term)")
  }

  /// Log matching: entries with the same index and term are equal in all logs, and so are their
  /// predecessors.
  private func checkLastEntry(_ raft: Raft) {
    let last = raft.log.last
    guard last.index > raft.log.start.index else { return }
    let id = EntryID(term: last.term, index: last.index)
    let content = content(last.index, of: raft)
    require(
      entries[id] ?? content == content, "\(id) differs between two logs")
    entries[id] = content
  }

  /// State machine safety: committed entries are the same on all nodes, and never change.
  private func checkCommitted(_ raft: Raft) {
    let first = max(compared[raft.incarnation] ?? 0, raft.log.start.index) + 1
    guard first <= raft.committed else { return }
    for index in first...raft.committed {
      guard let term = raft.log.term(at: index) else { continue }
      let content = content(index, of: raft)
      if let known = committed[index] {
        require(
          known.term == term && known.content.number == content.number,
          "\(raft.name) has another entry \(index) than was committed")
      } else {
        committed[index] = (term, content)
      }
    }
    compared[raft.incarnation] = raft.committed
  }

  private func content(_ index: Int, of raft: Raft) -> Content {
    let proposal = raft.log.entries(index - 1..<index)[0].proposal
    return Content(
      previousTerm: raft.log.term(at: index - 1), incarnation: proposal?.incarnation,
      number: proposal?.number)
  }

  private func require(_ condition: Bool, _ otherwise: @autoclosure () -> String) {
    if !condition, problem == nil { problem = otherwise() }
  }
}
