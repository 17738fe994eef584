import FastJSONCoding

/// A request that a node asks the leader to append to the log.
struct Proposal: Codable, Sendable {
  /// The incarnation of the proposing node.
  let incarnation: Int
  /// The sequence number within that incarnation; a proposal is executed once, however often it is
  /// appended.
  let number: Int
  /// The lowest number that was still pending when this proposal was made.
  let oldest: Int
  /// The request to execute, or nil for a no-op.
  let request: RawJSON?

  private enum CodingKeys: String, CodingKey {
    case incarnation = "life"
    case number, oldest, request
  }
}

/// One entry of the log.
struct Entry: Codable, Sendable {
  /// The term in which it was written.
  let term: Int
  /// The proposal, or nil in a leader's first entry.
  let proposal: Proposal?
}

/// The term and index of an entry; positions are ordered by term first.
struct Position: Comparable, Codable {
  var term = 0
  var index = 0

  static func < (left: Position, right: Position) -> Bool {
    (left.term, left.index) < (right.term, right.index)
  }
}

/// A node's log, whose indexes start at 1; the oldest entries may have been discarded.
struct RaftLog {
  /// With one more request, a message still fits into the longest line that a node reads.
  private static let messageByteCountMax = 8 << 20

  /// The position of the last discarded entry.
  private(set) var start = Position()
  private var entries: [Entry] = []

  var last: Position {
    entries.last.map { Position(term: $0.term, index: start.index + entries.count) } ?? start
  }

  var count: Int { entries.count }

  /// Returns the term of an entry, or nil if the log does not have it.
  func term(at index: Int) -> Int? {
    if index == start.index { return start.term }
    guard index > start.index, index <= last.index else { return nil }
    return entries[index - start.index - 1].term
  }

  /// The entries after `range.lowerBound`, through `range.upperBound`.
  ///
  /// - Precondition: the log has these entries.
  func entries(_ range: Range<Int>) -> [Entry] {
    Array(entries[range.lowerBound - start.index..<range.upperBound - start.index])
  }

  /// The entries after `index` that fit into one message; at least one, if there is any.
  ///
  /// - Precondition: no entry after `index` has been discarded.
  func nextEntries(after index: Int) -> [Entry] {
    var byteCount = 0
    let rest = entries[(index - start.index)...]
    return Array(
      rest.prefix { entry in
        defer { byteCount += 64 + (entry.proposal?.request?.bytes.count ?? 0) }
        return byteCount < Self.messageByteCountMax
      })
  }

  mutating func append(_ entry: Entry) { entries.append(entry) }

  /// Merges a leader's entries, which follow `previous` in its log.
  ///
  /// Matching entries stay, so that a delayed message removes nothing. A conflicting entry and all
  /// later ones are removed, unless it is committed; a correct leader never contradicts a committed
  /// entry.
  ///
  /// - Parameter committed: the last entry that is committed.
  /// - Returns: whether the entries were accepted; if not, the log is unchanged.
  mutating func merge(_ new: [Entry], after previous: Position, committed: Int) -> Bool {
    // Discarded entries were committed, so they match.
    let discardedCount = max(0, start.index - previous.index)
    guard discardedCount > 0 || term(at: previous.index) == previous.term else { return false }
    for (index, entry) in new.enumerated().dropFirst(discardedCount) {
      let slot = previous.index + index - start.index
      if slot < entries.count, entries[slot].term == entry.term { continue }
      guard start.index + slot >= committed else { return false }
      entries.removeSubrange(min(slot, entries.count)...)
      entries += new[index...]
      break
    }
    return true
  }

  /// Discards the entries up to `index`, if the log has that entry.
  mutating func removeEntries(upTo index: Int) {
    guard let term = term(at: index), index > start.index else { return }
    entries.removeFirst(index - start.index)
    start = Position(term: term, index: index)
  }

  /// Discards all entries, so that the log continues after `position`.
  mutating func restart(after position: Position) {
    entries = []
    start = position
  }
}
