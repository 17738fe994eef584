// Finding a member by its name.
//
// A type asks for its members in the order of their declaration, and most texts have that order. So the member after
// the one found last is tried first, which usually takes one comparison. Otherwise a small object is searched linearly,
// and a large one in its hash table.
//
// The index leaves the `next` of a name unused. That of an object's first name holds the name to try first, and that of
// a large object's second name holds the offset of its table in `slots`.

import FastJSON

/// The place and the hash function of an object's table, which uses linear probing and is at most half full.
struct MemberTable {
  let offset: Int
  /// The base-two logarithm of `slotCount`.
  private let bitCount: Int

  init(offset: Int, memberCount: Int) {
    self.offset = offset
    bitCount = Int.bitWidth &- (2 &* memberCount &- 1).leadingZeroBitCount
  }

  var slotCount: Int { 1 &<< bitCount }

  /// The slot, counted from `offset`, at which the search for a name begins.
  @inline(__always)
  func firstSlot(of name: JSONSlice, in bytes: RawSpan) -> Int {
    // The length and the last eight bytes tell most names apart. In a table of up to 128 slots, names that are chosen
    // to collide cost a bounded number of comparisons. A larger one needs the seeded hash of all bytes.
    let hash: UInt64 =
      bitCount <= 7
      ? (bytes.lastWord(of: name) &+ UInt64(truncatingIfNeeded: name.count))
        &* 0x9E37_79B9_7F4A_7C15
      : Self.seededHash(of: name, in: bytes)
    return Int(truncatingIfNeeded: hash &>> UInt64(truncatingIfNeeded: 64 &- bitCount))
  }

  @inline(never)
  private static func seededHash(of name: JSONSlice, in bytes: RawSpan) -> UInt64 {
    NameHash.shared(bytes, start: name.start, count: name.count)
  }
}

extension DecodingSession {
  /// The number of members up to which an object has no table.
  static var smallCountMax: Int { 8 }

  /// The index of the value of a member, or nil if the object has no such member.
  ///
  /// - Precondition: the object has been opened.
  /// - Complexity: O(1), expected.
  func member(_ name: String, of object: UInt32) -> UInt32? {
    let first: UInt32 = object &+ 1
    let end: UInt32 = self[object].next
    guard first < end else { return nil }
    let expected: UInt32 = self[first].next
    let found: UInt32? = name.withBytes { bytes in
      expected < end && !self[expected].isDuplicate && isNamed(expected, bytes)
        ? expected : find(bytes, in: object)
    }
    guard let found else { return nil }
    entries[Int(first)].next = self[found &+ 1].next
    return found &+ 1
  }

  /// The names of an object, each once, in the order of the text and as they are asked for.
  func names(of object: UInt32) -> [String] {
    var names: [String] = []
    names.reserveCapacity(self[object].count)
    var index: UInt32 = object + 1
    while index < self[object].next {
      if !self[index].isDuplicate { names.append(name(self[index])) }
      index = self[index + 1].next
    }
    return names
  }

  /// The entry of the first name of an object that equals `name`.
  @inline(never)
  private func find(_ name: RawSpan, in object: UInt32) -> UInt32? {
    guard self[object].count > Self.smallCountMax else {
      return search(name, in: object, before: self[object].next)
    }
    let whole: JSONSlice = JSONSlice(start: 0, end: name.byteCount)
    let index: UInt32 = slots[slot(of: whole, in: name, table(of: object))]
    return index == 0 ? nil : index
  }

  /// The entry of the first name of an object that equals `name` and precedes the entry `end`.
  @inline(never)
  func search(_ name: RawSpan, in object: UInt32, before end: UInt32) -> UInt32? {
    var index: UInt32 = object &+ 1
    while index < end {
      if isNamed(index, name) { return index }
      index = self[index &+ 1].next
    }
    return nil
  }

  /// The table of a large object.
  @inline(__always)
  func table(of object: UInt32) -> MemberTable {
    let secondName: UInt32 = self[object &+ 2].next
    return MemberTable(offset: Int(self[secondName].next), memberCount: self[object].count)
  }

  /// The slot of a table that holds a name, or the empty one where it belongs.
  @inline(__always)
  func slot(of name: JSONSlice, in bytes: RawSpan, _ table: MemberTable) -> Int {
    var slot: Int = table.firstSlot(of: name, in: bytes)
    while case let index = slots[table.offset &+ slot], index != 0, !isNamed(index, name, in: bytes)
    {
      slot = (slot &+ 1) & (table.slotCount &- 1)
    }
    return table.offset &+ slot
  }

  @inline(never)
  private func isNamed(_ index: UInt32, _ other: JSONSlice, in bytes: RawSpan) -> Bool {
    isNamed(index, bytes.extracting(other))
  }

  /// Whether the name at `index` equals `other`.
  @inline(__always)
  private func isNamed(_ index: UInt32, _ other: RawSpan) -> Bool {
    withName(self[index]) { bytes, name in bytes.matches(other, in: name) }
  }
}
