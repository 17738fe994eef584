// Preparing the names of an object, once, when its first container is made.
//
// A name that has escapes, or that the key strategy changes, is rewritten into `rewrittenNames`. Its entry gets the
// number of the copy. From then on every name is a range of bytes, in the text or among the copies.
//
// If a name occurs twice, the first counts, as in Foundation. That must hold in any order of look-ups, so each later
// occurrence is marked as a duplicate. The names of a small object are compared pairwise. Those of a large one are
// inserted into a hash table, which also serves the look-ups.

import FastJSON

extension IndexEntry {
  /// The bit in the `info` of an object's first name that says that the object has been opened.
  static var isOpenFlag: UInt32 { 1 << 0 }
  /// The bit in the `info` of a name that says that an earlier name of its object is equal.
  static var isDuplicateFlag: UInt32 { 1 << 1 }

  var isDuplicate: Bool { info & Self.isDuplicateFlag != 0 }

  /// The number of a name in `RewrittenNames`; 0 if the bytes in the text are the name.
  var rewrittenNumber: Int { count }
}

extension DecodingSession {
  /// Prepares the names of an object, unless that has been done.
  ///
  /// - Parameters:
  ///   - depth, node: the path of the object, which a custom key strategy receives.
  func open(_ object: UInt32, depth: UInt32, node: PathNode) {
    let first: UInt32 = object &+ 1
    guard self[object].count > 0, self[first].info & IndexEntry.isOpenFlag == 0 else { return }
    entries[Int(first)].info |= IndexEntry.isOpenFlag
    entries[Int(first)].next = first
    if !options.keyDecodingStrategy.isDefault { convertNames(of: object, depth: depth, node: node) }
    if self[object].count <= Self.smallCountMax {
      compareNames(of: object)
    } else {
      makeTable(object)
    }
  }

  /// Calls `body` with bytes and the place of a name in them.
  ///
  /// - Precondition: the object of the name has been opened.
  @inline(__always)
  func withName<Result>(_ name: IndexEntry, _ body: (RawSpan, JSONSlice) -> Result) -> Result {
    guard name.rewrittenNumber > 0 else {
      return text.bytes.withBytes { body($0, name.string.slice) }
    }
    let slice: JSONSlice = rewrittenNames.slice(of: name.rewrittenNumber)
    return rewrittenNames.bytes.withBytes { body($0, slice) }
  }

  /// Returns a name as types ask for it.
  func name(_ name: IndexEntry) -> String {
    withName(name) { String(copying: $0.extracting($1)) }
  }

  // MARK: Rewriting

  @inline(never)
  private func convertNames(of object: UInt32, depth: UInt32, node: PathNode) {
    switch options.keyDecodingStrategy {
    case .useDefaultKeys:
      return
    case .convertFromSnakeCase:
      text.bytes.withBytes { bytes in
        rewriteNames(of: object) { name in
          if !name.hasEscapes {
            guard bytes.firstPosition(of: UInt8(ascii: "_"), in: name.slice) != nil else {
              return 0
            }
            if let number = rewrittenNames.addCamel(of: name.slice, in: bytes) { return number }
          }
          return rewrittenNames.add(SnakeCase.camel(text.text(of: name)))
        }
      }
    case .custom(let convert):
      let path: [any CodingKey] = path.path(depth: depth, node: node)
      rewriteNames(of: object) { name in
        let key: any CodingKey = convert(path + [PlainKey(stringValue: text.text(of: name))])
        return rewrittenNames.add(key.stringValue)
      }
    }
  }

  /// Gives each name of an object the number that `rewrite` returns for it.
  @inline(__always)
  private func rewriteNames(of object: UInt32, _ rewrite: (JSONString) -> Int) {
    let end: UInt32 = self[object].next
    var index: UInt32 = object &+ 1
    while index < end {
      setNumber(rewrite(self[index].string), ofNameAt: index)
      index = self[index &+ 1].next
    }
  }

  private func setNumber(_ number: Int, ofNameAt index: UInt32) {
    // The number fits, since a text has fewer than 2²⁷ names and each is rewritten once.
    entries[Int(index)].info |= UInt32(truncatingIfNeeded: number) &<< IndexEntry.countShift
  }

  /// Returns the name at an index, rewritten if it has escapes.
  @inline(__always)
  private func decodedName(at index: UInt32) -> IndexEntry {
    let name: IndexEntry = self[index]
    return _slowPath(name.isFlagged) && name.rewrittenNumber == 0 ? decodeName(at: index) : name
  }

  @inline(never)
  private func decodeName(at index: UInt32) -> IndexEntry {
    setNumber(rewrittenNames.add(text.text(of: self[index].string)), ofNameAt: index)
    return self[index]
  }

  // MARK: Duplicates

  private func compareNames(of object: UInt32) {
    let end: UInt32 = self[object].next
    var index: UInt32 = object &+ 1
    // A bit for each length, modulo 64, that an earlier name has.
    var lengths: UInt64 = 0
    while index < end {
      let isDuplicate: Bool = withName(decodedName(at: index)) { bytes, name in
        let bit: UInt64 = 1 &<< UInt64(truncatingIfNeeded: name.count)
        defer { lengths |= bit }
        return lengths & bit != 0
          && search(bytes.extracting(name), in: object, before: index) != nil
      }
      if isDuplicate { entries[Int(index)].info |= IndexEntry.isDuplicateFlag }
      index = self[index &+ 1].next
    }
  }

  @inline(never)
  private func makeTable(_ object: UInt32) {
    let first: UInt32 = object &+ 1
    // The offset fits, since a table has fewer than four slots for each name.
    entries[Int(self[first &+ 1].next)].next = UInt32(truncatingIfNeeded: slots.count)
    let table: MemberTable = table(of: object)
    slots.append(repeating: 0, count: table.slotCount)
    let end: UInt32 = self[object].next
    var index: UInt32 = first
    while index < end {
      let slot: Int = withName(decodedName(at: index)) { self.slot(of: $1, in: $0, table) }
      if slots[slot] == 0 {
        slots[slot] = index
      } else {
        entries[Int(index)].info |= IndexEntry.isDuplicateFlag
      }
      index = self[index &+ 1].next
    }
  }
}
