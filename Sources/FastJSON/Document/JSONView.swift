/// A view of one value in a `JSONDocument`.
///
///     var statuses = try document["statuses"].values()
///     while let status = statuses.next() {
///       print(try status["user"]["name"].string())
///     }
///
/// Each look-up starts at the first member, so the first of duplicate names wins. `values()` iterates over
/// all members or elements once, which is faster if you need most of them.
///
/// An error names the path of its value. That takes a binary search on each level, after one pass over each
/// container on the path at its first error, so `try?` in a loop does not make the loop quadratic.
public struct JSONView: ~Escapable {
  @usableFromInline let bytes: RawSpan
  @usableFromInline let entries: Span<DocumentEntry>
  @usableFromInline let storage: BorrowedStorage
  /// Byte offset of the first byte.
  @usableFromInline let start: Int
  /// The index of this value in `entries`, if it has an entry.
  @usableFromInline let index: Int

  @inlinable
  @_lifetime(copy bytes, copy entries)
  init(
    _ bytes: RawSpan, _ entries: Span<DocumentEntry>, _ storage: BorrowedStorage, from start: Int,
    at index: Int
  ) {
    self.bytes = bytes
    self.entries = entries
    self.storage = storage
    self.start = start
    self.index = index
  }

  // MARK: Looking up

  /// The member with this name.
  ///
  /// - Throws: an error that names the path, if this is not an object or has no such member.
  /// - Complexity: O(n) in the members before it.
  @inlinable
  public subscript(name: StaticString) -> JSONView {
    @inline(__always)
    @_lifetime(copy self)
    get throws(JSONViewError) {
      guard let index = try index(of: name) else { throw missing(name.description) }
      return self[at: index]
    }
  }

  /// The member with this name, for a name that is not a literal.
  ///
  /// It is generic over `StringProtocol`, since a `String` overload would also be chosen for literals.
  ///
  /// - Complexity: O(n) in the members before it.
  @_disfavoredOverload
  @inlinable
  public subscript<Name: StringProtocol>(name: Name) -> JSONView {
    @_lifetime(copy self)
    get throws(JSONViewError) { try value(named: name as? String ?? String(name)) }
  }

  @usableFromInline
  @_lifetime(copy self)
  func value(named name: String) throws(JSONViewError) -> JSONView {
    guard let index = try index(of: name) else { throw missing(name) }
    return self[at: index]
  }

  /// The error of a name that was not found.
  @usableFromInline
  func missing(_ name: String) -> JSONViewError {
    JSONViewError(path + JSONViewError.step(to: name), .missing, at: start)
  }

  /// The element of this array at a zero-based index.
  ///
  /// - Throws: an error that names the path, if this is not an array or is too short.
  /// - Complexity: O(1), after one pass over the array at the first access.
  public subscript(index: Int) -> JSONView {
    @_lifetime(copy self)
    get throws(JSONViewError) {
      guard bytes.byteOrZero(at: start) == ASCII.openBracket else { throw mismatch(.expectedArray) }
      if index > 0, isLong {
        let children: [Child] = children
        if index < children.count { return self[child: children[index]] }
      } else if index >= 0 {
        var elements: JSONViewValues = JSONViewValues(of: self)
        var count: Int = 0
        while let element = elements.next() {
          if count == index { return element }
          count += 1
        }
      }
      throw JSONViewError("\(path)[\(index)]", .missing, at: start)
    }
  }

  /// Returns the member with this name, or nil if there is none.
  ///
  /// A member whose value is `null` is returned, with the `kind` `null`.
  ///
  /// - Throws: an error that names the path, if this is not an object.
  /// - Complexity: O(n) in the members before it.
  @inlinable
  @inline(__always)
  @_lifetime(copy self)
  public func member(_ name: StaticString) throws(JSONViewError) -> JSONView? {
    guard let index = try index(of: name) else { return nil }
    return self[at: index]
  }

  /// Returns the member with a name that is not a literal, or nil if there is none.
  ///
  /// - Complexity: O(n) in the members before it.
  @_disfavoredOverload
  @_lifetime(copy self)
  public func member(_ name: String) throws(JSONViewError) -> JSONView? {
    guard let index = try index(of: name) else { return nil }
    return self[at: index]
  }

  /// The value of the index entry at `index`.
  @inlinable
  subscript(at index: Int) -> JSONView {
    @_lifetime(copy self)
    get { JSONView(bytes, entries, storage, from: entries[index].start, at: index) }
  }

  /// Returns the index entry of the member with this name.
  @inlinable
  @inline(__always)
  func index(of name: StaticString) throws(JSONViewError) -> Int? {
    try isIndexedObject() ? entries.index(of: name, inObjectAt: index, of: bytes) : nil
  }

  private func index(of name: String) throws(JSONViewError) -> Int? {
    guard try isIndexedObject() else { return nil }
    // SAFETY: `bytes` is unsafe only for types with padding; UInt8 has none.
    return entries.index(of: unsafe name.utf8Span.span.bytes, inObjectAt: index, of: bytes)
  }

  /// Whether this value is in `entries`; throws if it is not an object.
  @inlinable
  @inline(__always)
  func isIndexedObject() throws(JSONViewError) -> Bool {
    guard bytes.byteOrZero(at: start) == ASCII.openBrace else {
      throw mismatch(.expectedObject)
    }
    return hasEntry
  }

  /// Whether this value has an entry in `entries`; an array element has one only if it is a non-empty
  /// container.
  @inlinable
  var hasEntry: Bool { index < entries.count && entries[index].start == start }

  /// Returns an iterator over the members of this object or the elements of this array.
  ///
  /// - Throws: an error that names the path, if this is neither.
  /// - Complexity: O(1). A step of the iteration is O(1) too, except that it scans past a string or a number
  ///   in an array.
  @_lifetime(copy self)
  public func values() throws(JSONViewError) -> JSONViewValues {
    let first: UInt8 = bytes.byteOrZero(at: start)
    guard first == ASCII.openBrace || first == ASCII.openBracket else {
      var error: JSONViewError = mismatch(.expectedObject)
      error.acceptsArray = true
      throw error
    }
    return JSONViewValues(of: self)
  }

  // MARK: Reading

  /// The kind of this value.
  ///
  /// - Complexity: O(1).
  public var kind: JSONKind {
    var scanner = JSONScanner(bytes, from: start)
    return checked { () throws(JSONError) in try scanner.peek() }
  }

  /// Returns this string with its escapes decoded.
  ///
  /// - Complexity: O(n) in its bytes.
  public func string() throws(JSONViewError) -> String {
    if bytes.byteOrZero(at: start) == ASCII.quote {
      let end: Int = bytes.endOfPlainText(
        from: start &+ 1, within: WordBounds(byteCount: bytes.byteCount))
      if bytes.byteOrZero(at: end) == ASCII.quote {
        // SAFETY: plain text is ASCII.
        return unsafe String(uncheckedUTF8: bytes.extracting(start &+ 1..<end), isASCII: true)
      }
    }
    return try read { scanner throws(JSONError) in scanner.text(of: try scanner.string()) }
  }

  /// Returns this number as an integer, or throws if it has a fraction or an exponent or does not fit `T`.
  @inlinable
  @inline(__always)
  public func integer<T: FixedWidthInteger>(as type: T.Type = Int.self) throws(JSONViewError) -> T {
    let bounds = WordBounds(byteCount: bytes.byteCount)
    let short = bytes.shortInteger(at: start, within: bounds)
    if let value = short.flatMap({ T(exactly: $0.value) }) { return value }
    return try slowInteger(as: type)
  }

  @inlinable
  @inline(never)
  func slowInteger<T: FixedWidthInteger>(as type: T.Type) throws(JSONViewError) -> T {
    var scanner = JSONScanner(bytes, from: start)
    do {
      return try scanner.integer(as: type)
    } catch {
      throw failure(error)
    }
  }

  /// Returns this number as the nearest `Double`.
  public func double() throws(JSONViewError) -> Double {
    try read { scanner throws(JSONError) in try scanner.double() }
  }

  /// Returns this value as a `Bool`, or throws if it is neither `true` nor `false`.
  public func boolean() throws(JSONViewError) -> Bool {
    try read { scanner throws(JSONError) in try scanner.boolean() }
  }

  /// The byte range of this value; `document.bytes.extracting(value.slice)` gives its bytes.
  ///
  /// - Complexity: O(1) for an object or an array; O(n) in the bytes of a string or a number.
  public var slice: JSONSlice {
    if hasEntry, entries[index].end > 0 { return JSONSlice(start: start, end: entries[index].end) }
    var scanner = JSONScanner(bytes, from: start)
    return checked { () throws(JSONError) in try scanner.value() }
  }

  private func read<Value>(
    _ read: (inout JSONScanner) throws(JSONError) -> Value
  ) throws(JSONViewError) -> Value {
    var scanner = JSONScanner(bytes, from: start)
    do {
      return try read(&scanner)
    } catch {
      throw failure(error)
    }
  }

  /// Adds this value's path to a scanner error.
  @usableFromInline
  func failure(_ error: JSONError) -> JSONViewError {
    JSONViewError(path, error)
  }

  /// The error for a value of another kind than the expected one.
  @usableFromInline
  func mismatch(_ expected: JSONError.Kind) -> JSONViewError {
    JSONViewError(path, .invalid(expected), at: start, found: kind)
  }
}
