// Finding a member by its name.
//
// A type asks for its members in the order of their declaration, and most texts have that order. So the
// search begins after the member found last, and usually takes one comparison. Otherwise it goes on to
// the end of the object and wraps around.
//
// If a name occurs twice, the first counts, as in Foundation. That must hold in any order of look-ups, so
// an object is checked for duplicates when it is first opened (`NameComparison`), unless an earlier
// object had the same names. An object with duplicates gets a table, and so does a large one that is read
// out of order.
//
// The entry of an object's first name holds this state: `next` is the index of the name to try first, and
// `info` has the `NameFlags`.

import FastJSON

/// Bits in the `info` of an object's first name.
enum NameFlags {
  /// The names have been looked at.
  static let seen: UInt32 = 1 << 4
  /// They are searched in a table.
  static let inTable: UInt32 = 1 << 5
  /// They are data, and not converted.
  static let keptAsTheyAre: UInt32 = 1 << 6
  /// In every name, the bits from here up hold the number of the converted name, or 0.
  static let convertedShift: UInt32 = 7
}

extension DecodingSession {
  /// How many members may be searched one by one.
  private static var searchCountMax: Int { 64 }

  /// Checks and converts the names of an object when its first container is made.
  ///
  /// - Parameters:
  ///   - depth, node: the way to the object, which a conversion by the caller is told.
  func open(_ object: UInt32, depth: UInt32, node: PathNode) {
    let first = object + 1
    guard self[object].count > 0, self[first].info & NameFlags.seen == 0 else { return }
    entries[Int(first)].info |= NameFlags.seen
    entries[Int(first)].next = first
    let converts =
      !options.keyDecodingStrategy.isDefault && self[first].info & NameFlags.keptAsTheyAre == 0
    if converts {
      convertNames(object, path: path.path(depth: depth, node: node))
    } else if !hasKnownNames(object) {
      if hasEqualNames(object) {
        makeTable(object, converted: name)
      } else {
        knownObjects[self[object].count & 15] = object
      }
    }
  }

  /// Keeps the names of an object from being converted.
  func keepNames(of index: UInt32) {
    guard self[index].kind == .object, self[index].count > 0 else { return }
    entries[Int(index) + 1].info |= NameFlags.keptAsTheyAre
  }

  /// The index of the value of a member, or nil if the object has no such member.
  ///
  /// - Complexity: O(1) if the member is the one after that found last; otherwise O(n) in the
  ///   members, 64 at most, or what a look-up in a dictionary takes.
  @inline(__always)
  func member(_ name: String, of object: UInt32) -> UInt32? {
    let first = object &+ 1
    let end = entries[Int(object)].next
    guard first < end else { return nil }
    if entries[Int(first)].info & NameFlags.inTable != 0 { return tables[object]?[ExactName(name)] }
    let guess = entries[Int(first)].next
    return name.withBytes { bytes in
      if guess < end, isNamed(guess, bytes) {
        entries[Int(first)].next = entries[Int(guess &+ 1)].next
        return guess &+ 1
      }
      guard entries[Int(object)].count <= Self.searchCountMax else { return nil }
      return search(bytes, from: guess, first: first, end: end)
    } ?? memberOfMany(name, of: object)
  }

  /// Looks a member of a large object up in a table, after the guess has failed.
  @inline(never)
  private func memberOfMany(_ name: String, of object: UInt32) -> UInt32? {
    guard self[object].count > Self.searchCountMax else { return nil }
    makeTable(object, converted: self.name)
    return tables[object]?[ExactName(name)]
  }

  /// Searches linearly, after the name at `guess` has not matched.
  @inline(never)
  private func search(_ name: RawSpan, from guess: UInt32, first: UInt32, end: UInt32) -> UInt32? {
    var index = guess < end ? entries[Int(guess &+ 1)].next : end
    while index < end {
      if isNamed(index, name) { return found(index, first) }
      index = entries[Int(index &+ 1)].next
    }
    index = first
    while index < guess {
      if isNamed(index, name) { return found(index, first) }
      // The first name's `next` holds the guess, so the step uses the value's.
      index = entries[Int(index &+ 1)].next
    }
    return nil
  }

  private func found(_ index: UInt32, _ first: UInt32) -> UInt32 {
    entries[Int(first)].next = entries[Int(index &+ 1)].next
    return index &+ 1
  }

  /// Whether the name at `index` equals `bytes`.
  @inline(__always)
  private func isNamed(_ index: UInt32, _ bytes: RawSpan) -> Bool {
    let name = entries[Int(index)]
    let isVerbatim = name.info < 1 << NameFlags.convertedShift && !name.isFlagged
    guard isVerbatim else { return isNamedAfterDecoding(name, bytes) }
    return text.matches(bytes, from: name.start, to: name.end)
  }

  /// The same for a name that has escapes or is converted.
  @inline(never)
  private func isNamedAfterDecoding(_ name: IndexEntry, _ bytes: RawSpan) -> Bool {
    self.name(name).withBytes { $0.byteCount == bytes.byteCount && $0.matches(bytes, at: 0) }
  }

  /// The name after decoding and conversion.
  func name(_ name: IndexEntry) -> String {
    let number = name.info >> NameFlags.convertedShift
    return number == 0 ? text.text(of: name.string) : camelNames[Int(number) - 1]
  }

  /// The names of an object, each once, in the order of the text and as they are asked for.
  func names(of object: UInt32) -> [String] {
    let entry = self[object]
    var names: [String] = []
    names.reserveCapacity(entry.count)
    var index = object + 1
    if entry.count > 0, self[index].info & NameFlags.inTable != 0, let table = tables[object] {
      return table.sorted { $0.value < $1.value }.map(\.key.text)
    }
    while index < entry.next {
      names.append(name(self[index]))
      index = self[index + 1].next
    }
    return names
  }

  // MARK: Tables

  /// Whether an earlier object without duplicates has the same names in the same order, as is usual in an
  /// array.
  func hasKnownNames(_ object: UInt32) -> Bool {
    let known = knownObjects[self[object].count & 15]
    guard known != .max, self[known].count == self[object].count else { return false }
    var index = object + 1
    var other = known + 1
    let end = self[object].next
    while index < end {
      let name = self[index]
      let knownName = self[other]
      guard !name.isFlagged, text.areEqual(name, knownName) else { return false }
      index = self[index &+ 1].next
      other = self[other &+ 1].next
    }
    return true
  }

  /// Up to this many names are compared pairwise.
  private static var fewNames: Int { 8 }

  /// Whether an object may have duplicate names; only false is certain.
  private func hasEqualNames(_ object: UInt32) -> Bool {
    guard self[object].count <= Self.fewNames else { return hasEqualNamesAmongMany(object) }
    let first = object + 1
    let end = self[object].next
    var index = first
    while index < end {
      let name = self[index]
      // A name with escapes may equal one without.
      if name.isFlagged { return true }
      var earlier = first
      while earlier < index {
        let other = self[earlier]
        if text.areEqual(other, name) { return true }
        earlier = self[earlier &+ 1].next
      }
      index = self[index &+ 1].next
    }
    return false
  }

  @inline(never)
  private func hasEqualNamesAmongMany(_ object: UInt32) -> Bool {
    let hash = NameHash.shared
    var comparison = NameComparison()
    var index = object + 1
    let end = self[object].next
    while index < end {
      let name = self[index]
      if name.isFlagged || comparison.insert(text.hash(of: name, by: hash)) { return true }
      index = self[index &+ 1].next
    }
    return false
  }

  /// Makes the table of an object, keyed by the converted names.
  func makeTable(_ object: UInt32, converted: (IndexEntry) -> String) {
    var table: [ExactName: UInt32] = [:]
    table.reserveCapacity(self[object].count)
    var index = object + 1
    while index < self[object].next {
      let name = ExactName(converted(self[index]))
      if table[name] == nil { table[name] = index + 1 }
      index = self[index + 1].next
    }
    tables[object] = table
    entries[Int(object) + 1].info |= NameFlags.inTable
  }
}
