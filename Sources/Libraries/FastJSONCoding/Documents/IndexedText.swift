// The storage of an `OwnedJSON`.
//
// The index links each value only to the next one, so a small container is walked. A large one gets a table, by
// position or by name, at the first access that needs it.

import FastJSON
import Synchronization

/// A validated document and its index.
final class IndexedText: Sendable {
  let text: TextBytes
  let entries: UniqueBuffer<IndexEntry>
  /// The entries of the values in large containers, by the entry of the container.
  ///
  /// Any reader takes this lock, or the next, to find or build a table, and takes no other meanwhile.
  private let positions: Mutex<[UInt32: [UInt32]]> = Mutex([:])
  /// The entries of the values in large objects, by the entry of the object and the name.
  private let names: Mutex<[UInt32: [ExactName: UInt32]]> = Mutex([:])

  /// The number of values up to which a container is walked.
  private static var smallCountMax: Int { 32 }

  init(_ text: TextBytes) throws(JSONError) {
    // The copy has no spare capacity, which matters for a document that is long-lived.
    entries = try TextIndex.entries(of: text.span, depthMax: FastJSONDecoder.maximumDepth)
      .copy(ofValueAt: 0)
    self.text = text
  }

  subscript(index: UInt32) -> IndexEntry { entries[Int(index)] }

  /// The name of the member whose value has this entry.
  func name(ofValueAt index: UInt32) -> String { text.text(of: self[index - 1].string) }

  /// The entry of the value at a position in an array or an object.
  func child(at position: Int, of container: UInt32) -> UInt32 {
    let count: Int = self[container].count
    precondition(position >= 0 && position < count, "index out of range")
    if count <= Self.smallCountMax,
      let value = firstChild(of: container, where: { number, _ in number == position })
    {
      return value
    }
    return positions.withLock { tables in
      if let table = tables[container] { return table[position] }
      let table: [UInt32] = children(of: container)
      tables[container] = table
      return table[position]
    }
  }

  /// The entry of the value of the first member with this name.
  func member(_ name: String, of object: UInt32) -> UInt32? {
    guard self[object].count > Self.smallCountMax else {
      return firstChild(of: object) { _, value in text.matches(self[value - 1].string, name) }
    }
    return names.withLock { tables in
      if let table = tables[object] { return table[ExactName(name)] }
      let table: [ExactName: UInt32] = Dictionary(
        children(of: object).lazy.map { (ExactName(self.name(ofValueAt: $0)), $0) },
        uniquingKeysWith: { first, _ in first })
      tables[object] = table
      return table[ExactName(name)]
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

  private func children(of container: UInt32) -> [UInt32] {
    var children: [UInt32] = []
    children.reserveCapacity(self[container].count)
    _ = firstChild(of: container) { _, value in
      children.append(value)
      return false
    }
    return children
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
