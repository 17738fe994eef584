/// A JSON text whose values are looked up where they stand, by name and by index.
///
///     let document = try JSONDocument(text)
///     let name = try document["user"]["name"].string()
///     if let tag = try? document["tags"][0].string() { … }
///
/// All of the text is checked once, when the document is made, as strictly as by a `JSONScanner`. Nothing is
/// built from it but a list of where members stand. A value is read when it is asked for.
///
/// A document borrows its text and stays on one thread. `OwnedJSON` in FastJSONCoding can be stored and shared.
///
/// - Complexity: O(n) in the bytes of the text; memory for 32 bytes a member.
public struct JSONDocument: ~Escapable {
  /// The text.
  public let bytes: RawSpan
  @usableFromInline let values: FoundValues
  @usableFromInline let memory: BorrowedMemory
  /// Byte offset of the first byte that is not whitespace.
  @usableFromInline let start: Int

  /// Checks a text.
  ///
  /// - Throws: what is wrong with it, and where.
  @_lifetime(copy bytes)
  public init(_ bytes: RawSpan) throws(JSONError) {
    var scanner = JSONScanner(bytes)
    _ = scanner.skipWhitespace()
    start = scanner.position
    let values = try scanner.skipListingValues()
    try scanner.end()
    self.bytes = bytes
    self.values = values
    memory = BorrowedMemory(values.memory)
  }

  /// The outermost value.
  @inlinable
  public var root: JSONView {
    @_lifetime(borrow self)
    get { JSONView(bytes, values.span, memory, from: start, at: 0) }
  }

  /// The member of the outermost object that has this name.
  ///
  /// - Complexity: O(n) in the members before it.
  @inlinable
  public subscript(name: StaticString) -> JSONView {
    @inline(__always)
    @_lifetime(borrow self)
    get throws(JSONViewError) { try root[name] }
  }

  /// The member of the outermost object that has this name, for a name that is not a literal.
  ///
  /// - Complexity: O(n) in the members before it.
  @_disfavoredOverload
  @inlinable
  public subscript<Name: StringProtocol>(name: Name) -> JSONView {
    @_lifetime(borrow self)
    get throws(JSONViewError) { try root[name] }
  }

  /// The element of the outermost array at this index.
  ///
  /// - Complexity: O(1), after one pass over the array at the first access.
  public subscript(index: Int) -> JSONView {
    @_lifetime(borrow self)
    get throws(JSONViewError) { try root[index] }
  }
}
