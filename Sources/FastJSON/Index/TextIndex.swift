// The index that FastJSONCoding decodes from.
//
// The scanner's validating loop (`skipContainer`) adds an entry for each value and each name, in document
// order. A container's entry precedes those of its contents and records where they end, so skipping a value
// is one load:
//
//     text      {  "a"  :  [  1  ,  2  ]  ,  "b"  :  null  }
//     index     0   1      2  3     4         5       6
//     next      7   -      5  4     5         -       7
//
// `JSONDocument` builds a smaller index (`DocumentIndex`) in the same loop; it omits the scalars in arrays.

/// Builds the index of a document.
package struct TextIndex: ~Copyable {
  private var entries: UniqueBuffer<IndexEntry>
  let depthMax: Int
  /// How many containers are open.
  private(set) var count: Int = 0
  /// Whether the innermost open container is an object.
  private(set) var isObject: Bool = false
  /// The entry of the innermost open container.
  private var innermost: Int = 0
  /// How many values that container has so far.
  private var childCount: Int = 0

  /// The longest document that is indexed, in bytes: 512 MiB less one.
  ///
  /// Offsets then fit 32 bits. Counts fit 28 bits, since an element and its comma take at least two bytes.
  package static var maximumByteCount: Int { (1 << 29) - 1 }

  /// Validates a document and returns its entries, the first of which is the outermost value.
  ///
  /// - Parameter depthMax: how many containers may be open at once, at most `JSONScanner.maximumDepth`.
  /// - Throws: the first syntax error; `trailingBytes` if the document is longer than `maximumByteCount`.
  package static func entries(
    of bytes: RawSpan, depthMax: Int
  ) throws(JSONError) -> UniqueBuffer<IndexEntry> {
    guard bytes.byteCount <= maximumByteCount else {
      var error: JSONError = JSONError(.trailingBytes, at: maximumByteCount)
      error.cause = .excessLength
      throw error
    }
    // One entry per four bytes is enough for most documents, and unused memory is never touched.
    var index: TextIndex = TextIndex(
      entries: UniqueBuffer(capacity: bytes.byteCount / 4 + 8), depthMax: depthMax)
    var scanner: JSONScanner = JSONScanner(bytes)
    try scanner.skipValue(reportingTo: &index)
    try scanner.end()
    return index.entries
  }

  @inline(__always)
  private mutating func addValue(_ kind: JSONKind, start: Int, end: Int, info: UInt32) {
    entries.append(
      IndexEntry(
        start: start, end: end, next: entries.count &+ 1, info: UInt32(kind.rawValue) | info))
    childCount &+= 1
  }
}

extension TextIndex: ContainerStack {
  @inline(__always)
  mutating func addMember(name: JSONSlice, at start: Int) {
    entries.append(IndexEntry(start: name.start, end: name.end, next: 0, info: 0))
  }

  @inline(__always)
  mutating func addMember(irregularName name: JSONString, at start: Int) {
    let info: UInt32 = name.hasEscapes ? IndexEntry.flag : 0
    entries.append(IndexEntry(start: name.slice.start, end: name.slice.end, next: 0, info: info))
  }

  @inline(__always)
  mutating func addString(_ string: JSONString, isPlainASCII: Bool) {
    let info: UInt32 =
      isPlainASCII ? 1 << IndexEntry.countShift : string.hasEscapes ? IndexEntry.flag : 0
    addValue(.string, start: string.slice.start, end: string.slice.end, info: info)
  }

  @inline(__always)
  mutating func addLeaf(_ kind: JSONKind, from start: Int, to end: Int) {
    let isTrue: Bool = kind == .boolean && end &- start == 4
    addValue(kind, start: start, end: end, info: isTrue ? IndexEntry.flag : 0)
  }

  /// While a container is open, its entry saves the state of the container around it.
  @inline(__always)
  mutating func push(isObject: Bool, at start: Int) -> Bool {
    let kind: JSONKind = isObject ? .object : .array
    entries.append(
      IndexEntry(
        start: start, end: (childCount &+ 1) &<< 1 | (self.isObject ? 1 : 0), next: innermost,
        info: UInt32(kind.rawValue)))
    innermost = entries.count &- 1
    childCount = 0
    self.isObject = isObject
    count &+= 1
    return true
  }

  @inline(__always)
  mutating func pop(at end: Int) {
    let open: IndexEntry = entries[innermost]
    entries[innermost] = IndexEntry(
      start: Int(open.start), end: end, next: entries.count,
      info: open.info | UInt32(truncatingIfNeeded: childCount) &<< IndexEntry.countShift)
    innermost = Int(open.next)
    childCount = Int(open.end &>> 1)
    isObject = open.end & 1 == 1
    count &-= 1
  }
}
