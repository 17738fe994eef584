/// A validated JSON document whose values are looked up in place, by name and by index.
///
///     let document = try JSONDocument(text)
///     let name = try document["user"]["name"].string()
///     if let tag = try? document["tags"][0].string() { … }
///
/// The initializer validates the whole document as strictly as `JSONScanner`, and builds only an index of the
/// members' positions. Values are converted on demand.
///
/// A document borrows its bytes and stays on one thread. `OwnedJSON` in FastJSONCoding can be stored and
/// shared.
///
/// - Complexity: O(n) in the bytes of the document; 32 bytes of memory per member.
public struct JSONDocument: ~Escapable {
  /// The bytes of the document.
  public let bytes: RawSpan
  @usableFromInline let values: DocumentIndex
  @usableFromInline let storage: BorrowedStorage
  /// Byte offset of the first byte that is not whitespace.
  @usableFromInline let start: Int

  /// Validates and indexes a document.
  ///
  /// - Throws: the first syntax error, with its byte offset.
  @_lifetime(copy bytes)
  public init(_ bytes: RawSpan) throws(JSONError) {
    var scanner = JSONScanner(bytes)
    _ = scanner.skipWhitespace()
    start = scanner.position
    let values = try scanner.skipAndIndexValue()
    try scanner.end()
    self.bytes = bytes
    self.values = values
    storage = BorrowedStorage(values.storage)
  }

  /// The outermost value.
  @inlinable
  public var root: JSONView {
    @_lifetime(borrow self)
    get { JSONView(bytes, values.span, storage, from: start, at: 0) }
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
