@testable import Challenges

/// Sees what the nodes of a simulated cluster know of their log, and whether Raft keeps its promises.
///
/// All of a simulation is done by one thread.
final class RaftWitness: @unchecked Sendable {
  private struct Place: Hashable {
    let term: Int
    let index: Int
  }

  private struct Content: Equatable {
    let previousTerm: Int?
    let life: Int?
    let number: Int?
  }

  /// The first promise that was broken.
  private(set) var problem: String?
  /// The nodes that are members, by their names.
  private(set) var members: Set<String> = []

  private var leaders: [Int: Int] = [:]
  private var entries: [Place: Content] = [:]
  private var committed: [Int: (term: Int, content: Content)] = [:]
  /// How far the committed entries of each life have been compared.
  private var compared: [Int: Int] = [:]

  func see(_ raft: Raft) {
    if raft.isMember { members.insert(raft.name) } else { members.remove(raft.name) }
    seeLeader(raft)
    seeLastEntry(raft)
    seeCommitted(raft)
  }

  func forget(_ name: String) { members.remove(name) }

  /// In a term one node leads at most, and it has all that was committed.
  private func seeLeader(_ raft: Raft) {
    guard raft.role == .leader else { return }
    guard let leader = leaders[raft.term] else {
      leaders[raft.term] = raft.life
      guard let last = committed.keys.max(), last > raft.log.start.index else { return }
      require(
        raft.log.term(at: last) == committed[last]?.term
          || (committed[last]?.term ?? 0) > raft.term,
        "\(raft.name) leads term \(raft.term) without entry \(last), which was committed")
      return
    }
    require(leader == raft.life, "two nodes lead in term \(raft.term)")
  }

  /// An entry of one place and one term is the same in all logs, and so is the one before it.
  private func seeLastEntry(_ raft: Raft) {
    let last = raft.log.last
    guard last.index > raft.log.start.index else { return }
    let place = Place(term: last.term, index: last.index)
    let content = content(last.index, of: raft)
    require(
      entries[place] ?? content == content, "\(place) has one entry here and another there")
    entries[place] = content
  }

  /// What is committed is the same everywhere, and stays.
  private func seeCommitted(_ raft: Raft) {
    let first = max(compared[raft.life] ?? 0, raft.log.start.index) + 1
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
    compared[raft.life] = raft.committed
  }

  private func content(_ index: Int, of raft: Raft) -> Content {
    let proposal = raft.log.entries(index - 1..<index)[0].proposal
    return Content(
      previousTerm: raft.log.term(at: index - 1), life: proposal?.life, number: proposal?.number)
  }

  private func require(_ condition: Bool, _ otherwise: @autoclosure () -> String) {
    if !condition, problem == nil { problem = otherwise() }
  }
}
