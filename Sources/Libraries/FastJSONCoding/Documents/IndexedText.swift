// The storage of an `OwnedJSON`.
//
// The index links each value only to the next one, so a small container is walked. A large one gets a table of
// positions at the first access by position. A large object gets a table of names only after several look-ups,
// because programs often read a few members of each of many rows.

import FastJSON
import MKLibc

/// A validated document and its index.
final class IndexedText: Sendable {
  let text: TextBytes
  let entries: UniqueBuffer<IndexEntry>
  /// Any reader takes this lock to find or build a table, and takes no other meanwhile.
  private let tables: PlainMutex<Tables> = PlainMutex(Tables())

  /// What is known about large containers, by the entry of the container.
  ///
  /// Each document creates these dictionaries, and the literal `[:]` would cost a call for each.
  private struct Tables {
    /// The entries of the values.
    var positions: [UInt32: [UInt32]] = Dictionary()
    var names: [UInt32: NameTable] = Dictionary()
    /// How often an object has been searched linearly.
    var searchCounts: [UInt32: UInt8] = Dictionary()
  }

  /// The number of values up to which a container is walked.
  private static var smallCountMax: Int { 32 }
  /// How often a larger object is searched linearly, as in the decoder.
  private static var searchCountMax: UInt8 { 4 }

  init(_ text: TextBytes) throws(JSONError) {
    // The copy has no spare capacity, which matters for a document that is long-lived.
    entries = try TextIndex.entries(of: text.span, depthMax: FastJSONDecoder.maximumDepth)
      .copy(ofValueAt: 0)
    self.text = text
  }

  subscript(index: UInt32) -> IndexEntry { entries[Int(index)] }

  /// The name of the member whose value has this entry.
  func name(ofValueAt index: UInt32) -> String { text.text(of: self[index - 1].string) }

  /// Whether the member whose value has this entry has this name, once its escapes are decoded.
  @inline(__always)
  func isNamed(valueAt index: UInt32, _ name: RawSpan) -> Bool {
    text.matches(self[index - 1].string, name)
  }

  /// The entry of the value at a position in an array or an object.
  func child(at position: Int, of container: UInt32) -> UInt32 {
    let count: Int = self[container].count
    precondition(position >= 0 && position < count, "index out of range")
    if count <= Self.smallCountMax,
      let value = firstChild(of: container, where: { number, _ in number == position })
    {
      return value
    }
    return tables.withLock { tables in
      if let table = tables.positions[container] { return table[position] }
      var table: [UInt32] = []
      table.reserveCapacity(count)
      forEachChild(of: container) { table.append($0) }
      tables.positions[container] = table
      return table[position]
    }
  }

  /// The entry of the value of the first member with this name.
  func member(_ name: String, of object: UInt32) -> UInt32? {
    let table: NameTable? = self[object].count > Self.smallCountMax ? nameTable(of: object) : nil
    return name.withBytes { name in
      if let table { return table.member(name, in: self) }
      return firstChild(of: object) { _, value in isNamed(valueAt: value, name) }
    }
  }

  /// Counts a look-up in a large object, and returns its table unless it is to be searched linearly.
  private func nameTable(of object: UInt32) -> NameTable? {
    tables.withLock { tables in
      if let table = tables.names[object] { return table }
      guard tables.searchCounts[object, default: 0].increment() > Self.searchCountMax else {
        return nil
      }
      let table = NameTable(of: object, in: self)
      tables.names[object] = table
      return table
    }
  }

  /// The path from the outermost value to an entry, found by a binary search on each level.
  func path(of index: UInt32) -> String {
    var path: String = ""
    var container: UInt32 = 0
    while container < index {
      var candidates: Range<Int> = 0..<self[container].count
      while candidates.count > 1 {
        let middle: Int = candidates.lowerBound + candidates.count / 2
        candidates =
          child(at: middle, of: container) <= index
          ? middle..<candidates.upperBound : candidates.lowerBound..<middle
      }
      let value: UInt32 = child(at: candidates.lowerBound, of: container)
      path +=
        self[container].kind == .object
        ? JSONViewError.step(to: name(ofValueAt: value)) : "[\(candidates.lowerBound)]"
      container = value
    }
    return path
  }

  /// Calls `body` with the entry of each value in a container.
  @inline(__always)
  func forEachChild(of container: UInt32, _ body: (UInt32) -> Void) {
    _ = firstChild(of: container) { _, value in
      body(value)
      return false
    }
  }

  /// Walks a container, and returns the first value whose position and entry satisfy `predicate`.
  @inline(__always)
  private func firstChild(of container: UInt32, where predicate: (Int, UInt32) -> Bool) -> UInt32? {
    let nameCount: UInt32 = self[container].kind == .object ? 1 : 0
    var value: UInt32 = container + 1 + nameCount
    for position in 0..<self[container].count {
      if predicate(position, value) { return value }
      value = self[value].next + nameCount
    }
    return nil
  }
}

extension UInt8 {
  /// Adds one and returns the sum, so that a count in a dictionary is hashed only once.
  fileprivate mutating func increment() -> UInt8 {
    self += 1
    return self
  }
}

extension UniqueBuffer<IndexEntry> {
  /// Returns the index of one value, with room for the entry that a `DecodingSession` adds.
  func copy(ofValueAt index: UInt32) -> UniqueBuffer<IndexEntry> {
    let range: Range<Int> = Int(index)..<Int(self[Int(index)].next)
    var copy: UniqueBuffer<IndexEntry> = UniqueBuffer(capacity: range.count + 1)
    for position in range {
      var entry: IndexEntry = self[position]
      // The `next` of a name must remain 0.
      if entry.next > 0 { entry.next -= index }
      copy.append(entry)
    }
    return copy
  }
}
