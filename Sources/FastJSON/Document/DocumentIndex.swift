// The index of a document lists all members of objects and all non-empty containers, in document order. It is
// built during validation, so a look-up only compares names and jumps over values.
//
//     {"a":{"b":[1,2],"c":3},"d":4}
//     0    1    2         3      4      "a" is at 1, and the next one that is not in it at 4

/// An index entry: a value of a validated document, and its name if it is a member.
@usableFromInline
struct DocumentEntry {
  /// The position of the name's first byte, or of its opening quote if `nameByteCount` is `irregularName`.
  @usableFromInline var name: Int
  /// Byte offset of the value.
  @usableFromInline var start: Int
  /// The position after a non-empty container; while the container is open, the index of its parent.
  var end = 0
  /// How many bytes the name has.
  @usableFromInline var nameByteCount: UInt32
  /// The index of the first entry after this value's contents; while it is open, 1 if its parent is an
  /// object.
  @usableFromInline var next: UInt32

  /// The `nameByteCount` of an element, and of a name with escapes, non-ASCII bytes or irregular whitespace.
  @inlinable static var irregularName: UInt32 { .max }
}

/// A growable array of index entries.
///
/// Invariant: `0 ≤ valueCount ≤ capacity`; `base` points to storage for `capacity` entries in `storage`, and
/// the first `valueCount` are initialised.
@safe
@usableFromInline
struct DocumentIndex {
  private(set) var storage: DocumentIndexStorage
  @usableFromInline var base: UnsafeMutablePointer<DocumentEntry>
  private var capacity: Int
  @usableFromInline var valueCount = 0
  /// How many containers are open.
  private(set) var count = 0
  /// Whether the innermost is an object.
  private(set) var isObject = false
  /// The index of the innermost open container.
  private var innermost = 0

  /// Creates an empty index for a document of `byteCount` bytes.
  init(byteCount: Int) {
    // Enough for most documents; memory that is not needed is never touched.
    capacity = byteCount / 16 + 8
    storage = .make(capacity: capacity)
    unsafe base = storage.base
  }

  /// The values, when all containers are closed.
  @inlinable
  var span: Span<DocumentEntry> {
    @_lifetime(borrow self)
    get {
      // SAFETY: the first `valueCount` values are initialised, stay as they are, and live as long as `storage`.
      let span = unsafe Span(_unsafeStart: base, count: valueCount)
      return unsafe _overrideLifetime(span, borrowing: self)
    }
  }

  @inline(__always)
  private mutating func append(_ value: DocumentEntry) {
    if _slowPath(valueCount == capacity) {
      storage = unsafe Self.copy(of: base, count: valueCount)
      unsafe base = storage.base
      capacity &*= 2
    }
    // SAFETY: valueCount < capacity.
    unsafe (base + valueCount).initialize(to: value)
    valueCount &+= 1
  }

  /// Returns storage for twice `count` entries, holding a copy of the `count` entries at `base`.
  ///
  /// It is static so that the fields of `self` can stay in registers.
  ///
  /// SAFETY: the caller guarantees that `base` has `count` initialised entries.
  @inline(never)
  @unsafe
  private static func copy(
    of base: UnsafeMutablePointer<DocumentEntry>, count: Int
  ) -> DocumentIndexStorage {
    precondition(count <= Int(UInt32.max / 2), "the document has too many members")
    let larger = DocumentIndexStorage.make(capacity: count * 2)
    unsafe larger.base.initialize(from: base, count: count)
    return larger
  }
}

extension DocumentIndex: ContainerStack {
  @inline(__always)
  mutating func addMember(name: JSONSlice, at start: Int) {
    addMember(name: name.start, byteCount: name.count, at: start)
  }

  @inline(__always)
  mutating func addMember(irregularName name: JSONString, at start: Int) {
    addMember(name: name.slice.start &- 1, byteCount: nil, at: start)
  }

  @inline(__always)
  private mutating func addMember(name: Int, byteCount: Int?, at start: Int) {
    append(
      DocumentEntry(
        name: name, start: start,
        nameByteCount: byteCount.flatMap { UInt32(exactly: $0) } ?? DocumentEntry.irregularName,
        next: UInt32(truncatingIfNeeded: valueCount &+ 1)))
  }

  @inline(__always)
  mutating func push(isObject: Bool, at start: Int) -> Bool {
    // A member already has an entry.
    if !self.isObject { addMember(name: start, byteCount: nil, at: start) }
    let index = valueCount &- 1
    // SAFETY: the container has an entry, added above or as a member, so `index` is valid.
    unsafe base[index].end = innermost
    unsafe base[index].next = self.isObject ? 1 : 0
    innermost = index
    self.isObject = isObject
    count &+= 1
    return true
  }

  @inline(__always)
  mutating func pop(at end: Int) {
    let index = innermost
    // SAFETY: `push` has set this to an index in the list, which only grows.
    unsafe innermost = base[index].end
    unsafe isObject = base[index].next == 1
    unsafe base[index].end = end
    unsafe base[index].next = UInt32(truncatingIfNeeded: valueCount)
    count &-= 1
  }
}

extension Span<DocumentEntry> {
  /// Returns the index of the member with this name in the object at index `object`.
  ///
  /// The name's length and bytes become constants in the caller's code.
  @inlinable
  @inline(__always)
  func index(of name: StaticString, inObjectAt object: Int, of text: RawSpan) -> Int? {
    let endIndex = Int(self[object].next)
    var index = object &+ 1
    while index < endIndex {
      let member = self[index]
      if Int(member.nameByteCount) == name.utf8CodeUnitCount {
        if text.matches(name, at: member.name) { return index }
      } else if member.nameByteCount == DocumentEntry.irregularName {
        return self.index(of: name.utf8Span, inObjectAt: object, of: text)
      }
      index = Int(member.next)
    }
    return nil
  }

  /// Returns the index of the member with a name that is known only at run time, decoding names where needed.
  @usableFromInline
  @inline(never)
  func index(of name: RawSpan, inObjectAt index: Int, of text: RawSpan) -> Int? {
    let bounds = WordBounds(byteCount: text.byteCount)
    let word = name.leadingWord
    let mask = Word.mask(name.byteCount)
    let endIndex = Int(self[index].next)
    var index = index &+ 1
    while index < endIndex {
      let member = self[index]
      if Int(member.nameByteCount) == name.byteCount {
        if text.word(at: member.name, within: bounds) & mask == word,
          name.byteCount <= 8 || text.extracting(text.name(of: member).slice).isEqual(to: name)
        {
          return index
        }
      } else if member.nameByteCount == DocumentEntry.irregularName,
        JSONScanner.matchesDecoded(text, text.name(of: member), utf8: name)
      {
        return index
      }
      index = Int(member.next)
    }
    return nil
  }
}

extension StaticString {
  /// The bytes of a literal.
  @inlinable
  var utf8Span: RawSpan {
    @_lifetime(borrow self)
    get {
      // SAFETY: a literal's bytes live forever.
      let span = unsafe RawSpan(_unsafeStart: utf8Start, byteCount: utf8CodeUnitCount)
      return unsafe _overrideLifetime(span, borrowing: self)
    }
  }
}

// These find the ends of tokens in a checked document. They validate nothing, but never read beyond it.

extension RawSpan {
  /// The name of a member.
  func name(of member: DocumentEntry) -> JSONString {
    if member.nameByteCount != DocumentEntry.irregularName {
      let end = member.name &+ Int(member.nameByteCount)
      return JSONString(slice: JSONSlice(start: member.name, end: end), hasEscapes: false)
    }
    let bounds = WordBounds(byteCount: byteCount)
    let start = member.name &+ 1
    let end = endOfCheckedString(from: start, within: bounds) &- 1
    return JSONString(slice: JSONSlice(start: start, end: end), hasEscapes: true)
  }

  /// Returns a position between the end of the unindexed element at `start` and the next comma or bracket.
  func endOfCheckedElement(from start: Int) -> Int {
    let bounds = WordBounds(byteCount: byteCount)
    switch byteOrZero(at: start) {
    case ASCII.quote: return endOfCheckedString(from: start &+ 1, within: bounds)
    // An empty container.
    case ASCII.openBrace, ASCII.openBracket:
      return firstToken(from: start &+ 1, within: bounds).position &+ 1
    default:
      var position = start
      while position < byteCount, byteOrZero(at: position) != ASCII.comma,
        byteOrZero(at: position) != ASCII.closeBracket
      { position &+= 1 }
      return position
    }
  }

  /// Returns the position after the closing quote of the string whose contents begin at `start`.
  private func endOfCheckedString(from start: Int, within bounds: WordBounds) -> Int {
    var position = start
    while true {
      while let vector = vector(at: position, within: bounds) {
        let mask =
          (vector.equal(to: ASCII.quote) | vector.equal(to: ASCII.backslash)).movemask
        guard mask == 0 else {
          position &+= mask.trailingZeroBitCount
          break
        }
        position &+= 16
      }
      switch byteOrZero(at: position) {
      case ASCII.quote: return position &+ 1
      case ASCII.backslash: position &+= 2
      default:
        precondition(position < byteCount, "a validated string must be terminated")
        position &+= 1
      }
    }
  }
}

/// Performs a read that cannot fail because the document has been validated.
func checked<Value>(_ read: () throws(JSONError) -> Value) -> Value {
  do {
    return try read()
  } catch {
    preconditionFailure("a validated document is invalid: \(error)")
  }
}
