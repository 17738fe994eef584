import FastJSON

/// A hash table of the members of one object in an `IndexedText`, by their names.
///
/// It uses linear probing and is at most half full, so it takes eight bytes for each member. The names stay in
/// the document.
struct NameTable {
  /// The entry of a member's value, or 0, which no member has, in an empty slot.
  private var slots: [UInt32]

  /// Creates the table of an object that is not empty; of members with the same name, it holds the first.
  init(of object: UInt32, in document: IndexedText) {
    slots = Array(repeating: 0, count: 2 * document[object].count)
    document.forEachChild(of: object) { value in
      let name: JSONString = document[value - 1].string
      let slot: Int =
        name.hasEscapes
        ? document.text.text(of: name).withBytes { self.slot(of: $0, in: document) }
        : document.text.withBytes { self.slot(of: $0.extracting(name.slice), in: document) }
      if slots[slot] == 0 { slots[slot] = value }
    }
  }

  /// The entry of the value of the member with this name.
  func member(_ name: RawSpan, in document: IndexedText) -> UInt32? {
    let value: UInt32 = slots[slot(of: name, in: document)]
    return value == 0 ? nil : value
  }

  /// The slot that holds a name, or the empty one where it belongs.
  private func slot(of name: RawSpan, in document: IndexedText) -> Int {
    let hash: UInt64 = NameHash.shared(name, start: 0, count: name.byteCount)
    // Without this mixing, numbered names would form long clusters for about one seed in a thousand.
    let mixed: (high: UInt64, low: UInt64) = hash.multipliedFullWidth(by: 0x9E37_79B9_7F4A_7C15)
    // The high word of this product is less than the number of slots.
    var slot: Int = Int((mixed.high ^ mixed.low).multipliedFullWidth(by: UInt64(slots.count)).high)
    while slots[slot] != 0, !document.isNamed(valueAt: slots[slot], name) {
      slot = slot + 1 < slots.count ? slot + 1 : 0
    }
    return slot
  }
}
