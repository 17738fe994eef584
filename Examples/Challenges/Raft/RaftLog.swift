import FastJSONCoding

/// What a node asks to be written into the log.
struct Proposal: Codable, Sendable {
  /// The life of the node that asks; a node that was started anew has another one.
  let life: Int
  /// The proposals of a life are numbered, and each counts once, however often it is written.
  let number: Int
  /// The lowest number that was still wanted when this one was made.
  let oldest: Int
  /// What is to be done; nil: nothing.
  let request: RawJSON?
}

/// One entry of the log.
struct Entry: Codable, Sendable {
  /// The term in which it was written.
  let term: Int
  /// What it says; nothing in the first entry of a leader.
  let proposal: Proposal?
}

/// A place in the log; the later of two is the one of the higher term.
struct Position: Comparable, Codable {
  var term = 0
  var index = 0

  static func < (left: Position, right: Position) -> Bool {
    (left.term, left.index) < (right.term, right.index)
  }
}

/// The entries of a node, counted from 1; the oldest may be gone.
struct RaftLog {
  /// With one more request, a message still fits into the longest line that a node reads.
  private static let messageByteCountMax = 8 << 20

  /// The last entry that is gone.
  private(set) var start = Position()
  private var entries: [Entry] = []

  var last: Position {
    entries.last.map { Position(term: $0.term, index: start.index + entries.count) } ?? start
  }

  var count: Int { entries.count }

  /// The term of an entry; nil if it is not there.
  func term(at index: Int) -> Int? {
    if index == start.index { return start.term }
    guard index > start.index, index <= last.index else { return nil }
    return entries[index - start.index - 1].term
  }

  /// The entries after `range.lowerBound`, through `range.upperBound`.
  ///
  /// - Precondition: they are there.
  func entries(_ range: Range<Int>) -> [Entry] {
    Array(entries[range.lowerBound - start.index..<range.upperBound - start.index])
  }

  /// The entries after `index` that fit into one message; at least one, if there is any.
  ///
  /// - Precondition: what is after `index` is there.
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

  /// Takes over entries of a leader, which follow `previous` in its log.
  ///
  /// Matching entries stay, so that a late message takes nothing back. A conflicting entry and all
  /// after it are removed, unless it is committed: no real leader contradicts that.
  ///
  /// - Parameter committed: the last entry that is committed.
  /// - Returns: whether the log has `previous`; otherwise nothing is taken over.
  mutating func take(_ new: [Entry], after previous: Position, committed: Int) -> Bool {
    // Discarded entries were committed, so they match.
    let goneCount = max(0, start.index - previous.index)
    guard goneCount > 0 || term(at: previous.index) == previous.term else { return false }
    for (index, entry) in new.enumerated().dropFirst(goneCount) {
      let place = previous.index + index - start.index
      if place < entries.count, entries[place].term == entry.term { continue }
      guard start.index + place >= committed else { return false }
      entries.removeSubrange(min(place, entries.count)...)
      entries += new[index...]
      break
    }
    return true
  }

  /// Gives up the oldest entries, up to one that is there.
  mutating func removeEntries(upTo index: Int) {
    guard let term = term(at: index), index > start.index else { return }
    entries.removeFirst(index - start.index)
    start = Position(term: term, index: index)
  }

  /// Gives up everything: the log goes on after a position.
  mutating func restart(after position: Position) {
    entries = []
    start = position
  }
}
