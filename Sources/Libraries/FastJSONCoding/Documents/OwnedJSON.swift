import FastJSON

/// A JSON document that owns its bytes, or a value within one.
///
///     let order = try OwnedJSON(#"{"id":7,"items":[{"name":"tea"},{"name":"milk"}]}"#)
///     for item in try order["items"].elements() { print(try item["name"].string()) }
///     let first = try order["items"][0].decode(Item.self)
///
/// The document is validated and indexed once, and values are converted on demand. A look-up returns another
/// `OwnedJSON` that shares the storage and keeps all of it alive. Values can be stored anywhere and used from
/// several threads at once.
///
/// If an object has duplicate names, a look-up finds the first. Two values are equal if their bytes are.
public struct OwnedJSON: Sendable {
  let document: IndexedText
  /// The entry of this value.
  let index: UInt32

  init(_ document: IndexedText, at index: UInt32) {
    self.document = document
    self.index = index
  }

  /// Validates and indexes UTF-8 text, without copying it.
  ///
  /// - Throws: the first syntax error, or an error for a document beyond `FastJSONDecoder.maximumDepth` or
  ///   `FastJSONDecoder.maximumByteCount`.
  /// - Complexity: O(n) in the bytes; the index takes 16 bytes for each value and each name.
  public init(_ text: [UInt8]) throws(JSONError) {
    self.init(try IndexedText(TextBytes(bytes: text)), at: 0)
  }

  /// Validates and indexes a copy of UTF-8 text, such as `Data` or a slice of an array.
  ///
  /// - Throws: the first syntax error, or the limit that the document exceeds.
  @inlinable
  public init(_ text: some Collection<UInt8>) throws(JSONError) { try self.init(Array(text)) }

  /// Validates and indexes a copy of a string.
  ///
  /// - Throws: the first syntax error, or the limit that the document exceeds.
  public init(_ text: String) throws(JSONError) { try self.init(Array(text.utf8)) }

  var entry: IndexEntry { document[index] }

  // MARK: Looking up

  /// The member with this name.
  ///
  /// - Throws: an error that names the path, if this is not an object or has no such member.
  /// - Complexity: O(n) in the members for the first few look-ups in an object, and O(1) afterwards.
  public subscript(name: some StringProtocol) -> OwnedJSON {
    get throws(JSONViewError) {
      let name: String = String(name)
      guard let value = try member(name) else { throw missing(JSONViewError.step(to: name)) }
      return value
    }
  }

  /// Returns the member with this name, or nil if there is none; a member that is null is returned.
  ///
  /// - Throws: an error that names the path, if this is not an object.
  /// - Complexity: O(n) in the members for the first few look-ups in an object, and O(1) afterwards.
  public func member(_ name: String) throws(JSONViewError) -> OwnedJSON? {
    try expect(.object, else: .expectedObject)
    return document.member(name, of: index).map { OwnedJSON(document, at: $0) }
  }

  /// The element of this array at a zero-based index.
  ///
  /// - Throws: an error that names the path, if this is not an array or has no such element.
  /// - Complexity: O(1), after one pass over a large array at the first access.
  public subscript(position: Int) -> OwnedJSON {
    get throws(JSONViewError) {
      let elements: Elements = try elements()
      guard elements.indices.contains(position) else { throw missing("[\(position)]") }
      return elements[position]
    }
  }

  /// Returns the elements of this array as a collection.
  ///
  /// - Throws: an error that names the path, if this is not an array.
  /// - Complexity: O(1).
  public func elements() throws(JSONViewError) -> Elements {
    try expect(.array, else: .expectedArray)
    return Elements(array: self)
  }

  /// Returns the members of this object as a collection, in document order and including duplicates.
  ///
  /// - Throws: an error that names the path, if this is not an object.
  /// - Complexity: O(1).
  public func members() throws(JSONViewError) -> Members {
    try expect(.object, else: .expectedObject)
    return Members(object: self)
  }

  // MARK: Reading

  /// The kind of this value.
  public var kind: JSONKind { entry.kind }

  /// How many elements this array has or how many members this object has; 0 for any other value.
  ///
  /// - Complexity: O(1).
  public var count: Int { kind == .array || kind == .object ? entry.count : 0 }

  /// Returns this string with its escapes decoded.
  public func string() throws(JSONViewError) -> String {
    try expect(.string, else: .expectedString)
    return document.text.string(of: entry)
  }

  /// Returns this number as an integer.
  ///
  /// - Throws: an error that names the path, if the number has a fraction or an exponent, or does not fit the
  ///   type.
  public func integer<T: FixedWidthInteger>(as type: T.Type = Int.self) throws(JSONViewError) -> T {
    try read { (scanner) throws(JSONError) in try scanner.integer(as: type) }
  }

  /// Returns this number as the nearest `Double`.
  public func double() throws(JSONViewError) -> Double {
    try read { (scanner) throws(JSONError) in try scanner.double() }
  }

  /// Returns this value as a `Bool`, or throws if it is neither `true` nor `false`.
  public func boolean() throws(JSONViewError) -> Bool {
    try expect(.boolean, else: .expectedBoolean)
    return entry.isFlagged
  }

  /// A verbatim copy of this value's bytes.
  public var raw: RawJSON { RawJSON(checked: document.text.copy(of: entry.slice)) }

  /// Decodes this value as a type, without parsing the document again.
  ///
  /// - Throws: `DecodingError`, whose coding path begins at this value and whose byte offset is relative to
  ///   the whole document.
  /// - Complexity: O(n) in the size of this value.
  public func decode<Value: Decodable>(
    _ type: Value.Type, by decoder: FastJSONDecoder = FastJSONDecoder()
  ) throws -> Value {
    try DecodingSession(document.text, document.entries.copy(ofValueAt: index), decoder)
      .root.decodeOutermost { try $0.decode(type) }
  }

  // MARK: Errors

  private func read<Value>(
    _ read: (inout JSONScanner) throws(JSONError) -> Value
  ) throws(JSONViewError) -> Value {
    let text: TextBytes = document.text
    var scanner: JSONScanner = JSONScanner(text.span, from: entry.slice.start)
    do {
      return try read(&scanner)
    } catch {
      throw JSONViewError(document.path(of: index), error)
    }
  }

  private func expect(_ expected: JSONKind, else reason: JSONError.Kind) throws(JSONViewError) {
    guard kind != expected else { return }
    throw JSONViewError(
      document.path(of: index), .invalid(reason), at: entry.slice.start, found: kind)
  }

  private func missing(_ step: String) -> JSONViewError {
    JSONViewError(document.path(of: index) + step, .missing, at: entry.slice.start)
  }
}

extension OwnedJSON: Hashable {
  /// Returns whether two values are written with the same bytes.
  public static func == (first: OwnedJSON, second: OwnedJSON) -> Bool { first.raw == second.raw }

  /// Hashes the bytes of this value.
  public func hash(into hasher: inout Hasher) { hasher.combine(raw) }
}

extension OwnedJSON: CustomStringConvertible {
  /// The JSON text of this value.
  public var description: String { document.text.text(of: entry.slice) }
}

extension OwnedJSON: Codable {
  /// Creates a document from any value, as `RawJSON` decodes it.
  public init(from decoder: any Decoder) throws { try self.init(RawJSON(from: decoder).bytes) }

  /// Encodes this value as `RawJSON` does.
  public func encode(to encoder: any Encoder) throws { try raw.encode(to: encoder) }
}
