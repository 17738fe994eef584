// Finding a member by its name.
//
// If a name occurs twice, the first wins, as in Foundation. A linear search from the start has that result
// without a check for duplicates. It serves small objects, and the first few look-ups in a large one, which
// are all that a partial model makes.
//
// After those, a large object gets a hash table, and building it marks the duplicates. A type asks for its
// members in the order of their declaration, and most documents have that order. So the member after the one
// found last is tried before the table, which usually takes one comparison.
//
// The index leaves the `next` of a name unused. That of an object's first name counts the linear searches,
// and then holds the name to try first. That of the second name holds the offset of the table in `slots`.

import FastJSON

/// The offset and hash function of an object's table, which uses linear probing and is at most half full.
private struct MemberTable {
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
    // The length and the last eight bytes tell most names apart. In a table of up to 128 slots, names that
    // are chosen to collide cost a bounded number of comparisons. A larger one needs the seeded hash of all
    // bytes.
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
  /// The number of members up to which an object is always searched linearly.
  private static var smallCountMax: Int { 8 }
  /// How often a larger object is searched linearly.
  private static var searchCountMax: UInt32 { 4 }

  /// The index of the value of a member, or nil if the object has no such member.
  ///
  /// - Precondition: the object has been opened.
  /// - Complexity: O(1), expected, after a few passes over a large object.
  @inline(__always)
  func member(_ name: String, of object: UInt32) -> UInt32? {
    name.withBytes { member($0, of: object) } ?? equivalentMember(name, of: object)
  }

  /// Finds a member whose name is canonically equivalent to one that is not ASCII, as Foundation
  /// does.
  ///
  /// Two normalized names are equivalent only if their bytes are equal, which the caller has ruled
  /// out. An object's `flag` records that all of its names are normalized.
  @inline(never)
  private func equivalentMember(_ name: String, of object: UInt32) -> UInt32? {
    guard mirrorsFoundation, self[object].count > 0, !name.utf8Span.isKnownASCII else { return nil }
    if self[object].isFlagged, name.isNormalized { return nil }
    // Small objects share a few slots, so that the memory does not grow with the number of rows.
    let slot: UInt32 = self[object].count > 64 ? object : ~(object % 61)
    if let table = equivalentNames[slot], table.object == object { return table.values[name] }
    var members: [(name: String, value: UInt32)] = []
    members.reserveCapacity(self[object].count)
    var index: UInt32 = object + 1
    while index < self[object].next {
      members.append((self.name(decodedName(at: index)), index + 1))
      index = self[index + 1].next
    }
    if !self[object].isFlagged, name.isNormalized, members.allSatisfy(\.name.isNormalized) {
      entries[Int(object)].info |= IndexEntry.flag
      return nil
    }
    let values: [String: UInt32] = Dictionary(members) { first, _ in first }
    equivalentNames[slot] = (object, values)
    return values[name]
  }

  private func member(_ name: RawSpan, of object: UInt32) -> UInt32? {
    let container: IndexEntry = self[object]
    var index: UInt32 = object &+ 1
    if container.count > Self.smallCountMax {
      if self[index].hasTable || self[index].next == Self.searchCountMax {
        return memberInTable(name, of: object)
      }
      entries[Int(index)].next &+= 1
    }
    while index < container.next {
      if isNamed(index, name) { return index &+ 1 }
      index = self[index &+ 1].next
    }
    return nil
  }

  /// Returns the distinct names of an object in document order, after key conversion.
  func names(of object: UInt32) -> [String] {
    var index: UInt32 = object + 1
    if self[object].count > 1, !self[index].hasTable { makeTable(object) }
    var names: [String] = []
    names.reserveCapacity(self[object].count)
    while index < self[object].next {
      if !self[index].isDuplicate { names.append(name(decodedName(at: index))) }
      index = self[index + 1].next
    }
    // For Foundation, names that are canonically equivalent are duplicates too.
    guard mirrorsFoundation, !names.allSatisfy(\.isNormalized) else { return names }
    var seen: Set<String> = Set(minimumCapacity: names.count)
    return names.filter { seen.insert($0).inserted }
  }

  // MARK: Tables

  @inline(never)
  private func memberInTable(_ name: RawSpan, of object: UInt32) -> UInt32? {
    let first: UInt32 = object &+ 1
    if !self[first].hasTable { makeTable(object) }
    var index: UInt32 = self[first].next
    if index >= self[object].next || self[index].isDuplicate || !isNamed(index, name) {
      index = slots[slot(of: JSONSlice(start: 0, end: name.byteCount), in: name, table(of: object))]
      guard index != 0 else { return nil }
    }
    entries[Int(first)].next = self[index &+ 1].next
    return index &+ 1
  }

  /// Builds the table of an object with at least two members.
  @inline(never)
  private func makeTable(_ object: UInt32) {
    let first: UInt32 = object &+ 1
    entries[Int(first)].info |= IndexEntry.hasTableFlag
    entries[Int(first)].next = first
    // The offset fits, since a table has fewer than four slots for each name.
    entries[Int(self[first &+ 1].next)].next = UInt32(truncatingIfNeeded: slots.count)
    let table: MemberTable = table(of: object)
    slots.append(repeating: 0, count: table.slotCount)
    let end: UInt32 = self[object].next
    var index: UInt32 = first
    while index < end {
      // The names in the table are decoded already, so comparing with them rewrites nothing.
      let slot: Int = withName(decodedName(at: index)) { self.slot(of: $1, in: $0, table) }
      if slots[slot] == 0 {
        slots[slot] = index
      } else {
        entries[Int(index)].info |= IndexEntry.isDuplicateFlag
      }
      index = self[index &+ 1].next
    }
  }

  @inline(__always)
  private func table(of object: UInt32) -> MemberTable {
    let secondName: UInt32 = self[object &+ 2].next
    return MemberTable(offset: Int(self[secondName].next), memberCount: self[object].count)
  }

  /// The slot of a table that holds a name, or the empty one where it belongs.
  @inline(__always)
  private func slot(of name: JSONSlice, in bytes: RawSpan, _ table: MemberTable) -> Int {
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
    let name: IndexEntry = self[index]
    guard _fastPath(name.isVerbatim) else { return isRewrittenName(at: index, equalTo: other) }
    return Int(name.end &- name.start) == other.byteCount
      && text.withBytes { $0.matches(other, at: Int(name.start)) }
  }

  @inline(never)
  private func isRewrittenName(at index: UInt32, equalTo other: RawSpan) -> Bool {
    withName(decodedName(at: index)) { bytes, name in bytes.matches(other, in: name) }
  }
}

extension String {
  /// Whether a quick check shows that no other normalized string is canonically equivalent.
  fileprivate var isNormalized: Bool {
    var text: UTF8Span = utf8Span
    return text.checkForNFC(quickCheck: true)
  }
}
