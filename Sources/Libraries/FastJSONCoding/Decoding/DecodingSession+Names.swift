// Member names after unescaping and key conversion.
//
// A name that the key strategy changes is rewritten into `rewrittenNames` when its object is opened, and a
// name with escapes when it is first compared. Its entry gets the number of the copy, and retains its
// position in the document.

import FastJSON

extension IndexEntry {
  /// The bit in the `info` of an object's first name that says that the key strategy has been applied.
  static var isConvertedFlag: UInt32 { 1 << 0 }
  /// The bit in the `info` of an object's first name that says that the object has a hash table.
  static var hasTableFlag: UInt32 { 1 << 1 }
  /// The bit in the `info` of a name in such an object that says that an earlier name is equal.
  static var isDuplicateFlag: UInt32 { 1 << 2 }

  var hasTable: Bool { info & Self.hasTableFlag != 0 }
  var isDuplicate: Bool { info & Self.isDuplicateFlag != 0 }

  /// The number of a name in `RewrittenNames`, or 0 if it has none.
  var rewrittenNumber: Int { count }

  /// Whether the bytes in the document are the name: it has neither escapes nor a number.
  var isVerbatim: Bool { info < Self.flag }
}

extension DecodingSession {
  /// Applies the key strategy to the names of an object, unless that has been done.
  ///
  /// - Parameter path: the path of the object, which a custom key strategy receives.
  func open(_ object: UInt32, path: DecodingPath) {
    let first: UInt32 = object &+ 1
    guard convertsNames, self[object].count > 0, self[first].info & IndexEntry.isConvertedFlag == 0
    else { return }
    entries[Int(first)].info |= IndexEntry.isConvertedFlag
    convertNames(of: object, path: path)
  }

  /// Calls `body` with the bytes that contain a name, and the name's slice in them.
  ///
  /// - Precondition: the entry is one that `decodedName(at:)` has returned.
  @inline(__always)
  func withName<Result>(_ name: IndexEntry, _ body: (RawSpan, JSONSlice) -> Result) -> Result {
    guard name.rewrittenNumber > 0 else {
      return text.withBytes { body($0, name.string.slice) }
    }
    let slice: JSONSlice = rewrittenNames.slice(of: name.rewrittenNumber)
    return rewrittenNames.bytes.withBytes { body($0, slice) }
  }

  /// Returns a name after unescaping and key conversion.
  func name(_ name: IndexEntry) -> String {
    withName(name) { String(copying: $0.extracting($1)) }
  }

  // MARK: Rewriting

  @inline(never)
  private func convertNames(of object: UInt32, path: DecodingPath) {
    switch options.keyDecodingStrategy {
    case .useDefaultKeys:
      return
    case .convertFromSnakeCase:
      text.withBytes { bytes in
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
      var keys: [any CodingKey] = self.keys(of: path)
      rewriteNames(of: object) { name in
        keys.append(PlainKey(stringValue: text.text(of: name)))
        defer { keys.removeLast() }
        let converted: String = convert(keys).stringValue
        return rewrittenNames.add(converted)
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
    // The number fits, since a document has fewer than 2²⁷ names and each is rewritten once.
    entries[Int(index)].info |= UInt32(truncatingIfNeeded: number) &<< IndexEntry.countShift
  }

  /// Returns the name at an index, rewritten if it has escapes.
  @inline(__always)
  func decodedName(at index: UInt32) -> IndexEntry {
    let name: IndexEntry = self[index]
    return _slowPath(name.isFlagged) && name.rewrittenNumber == 0 ? decodeName(at: index) : name
  }

  @inline(never)
  private func decodeName(at index: UInt32) -> IndexEntry {
    setNumber(rewrittenNames.add(text.text(of: self[index].string)), ofNameAt: index)
    return self[index]
  }
}
