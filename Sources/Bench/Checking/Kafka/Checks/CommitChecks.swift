import MKPlatform

// Checks on each reply to `list_committed_offsets` (`forgotten-commit`, `lower-commit`). Maelstrom
// has none.
//
// For each requested key, take the last commit that the same node acknowledged before the request
// began. The reply must have the key, with at least that offset. A commit on another node sets no
// bound, because it may take any time to spread.
//
// A node may keep the highest commit or the latest, and the clients do commit lower offsets after
// higher ones. So a lower offset is right if a commit of exactly that offset can have taken effect
// later: one on another node, one that was not acknowledged, or one that had not ended when the
// last commit began.

/// Compares the listed offsets with the acknowledged commits.
struct CommitChecks {
  /// The last acknowledged commit of one key on one node.
  private struct Commit {
    var operation: UInt32 = ValueTable.none
    /// The last run of the key in the operation's poll; `ValueTable.none` if there was no poll.
    var run: UInt32 = ValueTable.none
  }

  let history: KafkaHistory

  /// - Complexity: O(operations + runs), and O(polled records) only if an offset is too low.
  func run(into findings: inout KafkaFindings) {
    var suspects: [WrongCommit?] = suspects()
    excuseRacingCommits(&suspects)
    for case let wrong? in suspects {
      findings.add(wrong.listed == nil ? .forgottenCommit : .lowerCommit, .wrongCommit(wrong))
    }
  }

  /// Goes through the lists by their beginning, and through the commits by their end.
  private func suspects() -> [WrongCommit?] {
    let operations: Operations<KafkaDetail> = history.operations
    let keyCount: Int = history.keyNames.count
    var nodeCount: Int = 0
    var beginnings: [Int64] = []
    for listing in history.listings {
      nodeCount = max(nodeCount, Int(operations[listing.operation].node) + 1)
      beginnings.append(operations[listing.operation].invoked)
    }
    var commits: [Commit] = Array(repeating: Commit(), count: nodeCount * keyCount)
    var listed: [Int64?] = Array(repeating: nil, count: keyCount)
    var suspects: [WrongCommit?] = []
    var next: Int = 0
    for index in sortedIndices(of: beginnings) {
      let (number, offsets): (Int, [KeyOffset]) = history.listings[index]
      let list: KafkaOperation = operations[number]
      while next < number {
        let operation: KafkaOperation = operations[next]
        guard operation.completed < list.invoked else { break }
        let node: Int = Int(operation.node)
        if operation.kind == .poll, operation.outcome == .ok, node < nodeCount {
          store(operation, next, in: &commits, from: node * keyCount)
        }
        next += 1
      }
      for entry in offsets { listed[Int(entry.key)] = entry.offset }
      history.forEachKey(of: list.assigned) { key in
        let commit: Commit = commits[Int(list.node) * keyCount + Int(key)]
        guard commit.operation != ValueTable.none else { return }
        if let offset: Int64 = listed[Int(key)], offset >= self.offset(of: commit, key) { return }
        suspects.append(
          WrongCommit(
            key: key, commit: Int(commit.operation), list: number, listed: listed[Int(key)]))
      }
      for entry in offsets { listed[Int(entry.key)] = nil }
    }
    return suspects
  }

  /// Stores the commits of a poll in its node's part of a table.
  private func store(
    _ poll: KafkaOperation, _ number: Int, in commits: inout [Commit], from start: Int
  ) {
    guard poll.isPollWithCommit else {
      for entry in history.bareCommits[number] ?? [] {
        commits[start + Int(entry.key)] = Commit(operation: UInt32(number))
      }
      return
    }
    for index in poll.polled.range {
      let run: PolledRun = history.runs[index]
      guard run.count > 0 else { continue }
      commits[start + Int(run.key)] = Commit(operation: UInt32(number), run: UInt32(index))
    }
  }

  /// The committed offset, or a lower one if the poll listed its records out of order.
  private func offset(of commit: Commit, _ key: KeyNumber) -> Int64 {
    guard commit.run != ValueTable.none else {
      return history.commits(of: Int(commit.operation)).last { $0.key == key }?.offset ?? 0
    }
    let run: PolledRun = history.runs[Int(commit.run)]
    return history.record(run.count - 1, of: run).offset
  }

  /// Removes the suspects whose offset is that of a commit that can have taken effect last.
  private func excuseRacingCommits(_ suspects: inout [WrongCommit?]) {
    var indices: [KeyOffset: [Int]] = [:]
    for index in suspects.indices {
      guard let wrong: WrongCommit = suspects[index], let offset: Int64 = wrong.listed else {
        continue
      }
      indices[KeyOffset(key: wrong.key, offset: offset), default: []].append(index)
    }
    guard !indices.isEmpty else { return }
    for number in history.operations.indices {
      let other: KafkaOperation = history.operations[number]
      for entry in history.commits(of: number) {
        for index in indices[entry] ?? [] {
          guard let wrong: WrongCommit = suspects[index] else { continue }
          let last: KafkaOperation = history.operations[wrong.commit]
          let isSuperseded: Bool =
            other.node == last.node && other.outcome == .ok && other.completed < last.replied
          if !isSuperseded, other.replied <= history.operations[wrong.list].completed {
            suspects[index] = nil
          }
        }
      }
    }
  }
}
