// The order of a key's values, which Jepsen calls the version order.
//
// All known entries of a key (a value at an offset, acknowledged or returned by an ok poll) are sorted by
// offset. Each offset is then mapped to a dense *index*, 0, 1, 2 …, so "the next record" means the next one
// known to exist. Two values at one offset share its index, but only the smaller is chosen to occupy it;
// the other gets no index there. (Jepsen takes the first element of a hash set, which is arbitrary.) A
// value at two offsets gets the index of the higher one.
//
//     offset   3   4   7   7   9
//     value    1   2   4   6   3
//     index    0   1   2   2   3        value 6: none

/// The values of one key in offset order.
package struct VersionOrder {
  package struct Entry {
    package var offset: Int64
    package var index: UInt32
    package var id: ValueID
  }

  let key: KeyNumber
  private(set) var entries: [Entry] = []

  /// Sorts the entries of `key`.
  ///
  /// - Complexity: O(n log n) in the entries, or O(n) if they are already sorted.
  init(of key: KeyNumber, in table: ValueTable) {
    self.key = key
    let ids = table.ids(of: key)
    let irregular = table.irregular[key] ?? []
    entries.reserveCapacity(ids.count + irregular.count)
    for id in ids where table.hasOffset[Int(id)] {
      entries.append(Entry(offset: table.offset[Int(id)], index: 0, id: id))
    }
    for entry in irregular {
      entries.append(Entry(offset: entry.offset, index: 0, id: entry.id))
    }
    func isBefore(_ a: Entry, _ b: Entry) -> Bool { (a.offset, a.id) < (b.offset, b.id) }
    if entries.indices.dropFirst().contains(where: { isBefore(entries[$0], entries[$0 - 1]) }) {
      entries.sort(by: isBefore)
    }
    for next in entries.indices.dropFirst() {
      let isNewOffset = entries[next].offset != entries[next - 1].offset
      entries[next].index = entries[next - 1].index + (isNewOffset ? 1 : 0)
    }
  }

  /// Whether `entries[slot]` is the chosen entry among those at its offset.
  func isChosen(_ slot: Int) -> Bool {
    slot == 0 || entries[slot - 1].index != entries[slot].index
  }

  /// Stores the index of each value of this key in `index`, by value id.
  func storeIndices(in index: inout [UInt32]) {
    for slot in entries.indices where isChosen(slot) {
      index[Int(entries[slot].id)] = entries[slot].index
    }
  }

  /// The chosen entries strictly between two indices, one for each offset.
  func chosenEntries(after lower: UInt32, before upper: UInt32) -> [Entry] {
    entries.indices.filter {
      isChosen($0) && lower < entries[$0].index && entries[$0].index < upper
    }.map { entries[$0] }
  }
}
