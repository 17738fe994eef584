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
struct VersionOrder {
  struct Place {
    var offset: Int64
    var index: UInt32
    var id: ValueID
  }

  let key: KeyNumber
  private(set) var places: [Place] = []

  /// Sorts the entries of `key`.
  ///
  /// - Complexity: O(n log n) in the entries, or O(n) if they are already sorted.
  init(of key: KeyNumber, in table: ValueTable) {
    self.key = key
    let ids = table.ids(of: key)
    let irregular = table.irregular[key] ?? []
    places.reserveCapacity(ids.count + irregular.count)
    for id in ids where table.hasOffset[Int(id)] {
      places.append(Place(offset: table.offset[Int(id)], index: 0, id: id))
    }
    for place in irregular {
      places.append(Place(offset: place.offset, index: 0, id: place.id))
    }
    func isBefore(_ a: Place, _ b: Place) -> Bool { (a.offset, a.id) < (b.offset, b.id) }
    if places.indices.dropFirst().contains(where: { isBefore(places[$0], places[$0 - 1]) }) {
      places.sort(by: isBefore)
    }
    for next in places.indices.dropFirst() {
      let isNewOffset = places[next].offset != places[next - 1].offset
      places[next].index = places[next - 1].index + (isNewOffset ? 1 : 0)
    }
  }

  /// Whether `places[position]` is the chosen entry among those at its offset.
  func isChosen(_ position: Int) -> Bool {
    position == 0 || places[position - 1].index != places[position].index
  }

  /// Stores the index of each value of this key in `index`, by value id.
  func enter(into index: inout [UInt32]) {
    for position in places.indices where isChosen(position) {
      index[Int(places[position].id)] = places[position].index
    }
  }

  /// The chosen entries strictly between two indices, one for each offset.
  func chosenPlaces(after lower: UInt32, before upper: UInt32) -> [Place] {
    places.indices.filter {
      isChosen($0) && lower < places[$0].index && places[$0].index < upper
    }.map { places[$0] }
  }
}
