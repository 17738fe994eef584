import FastJSON

/// Decodes `Decodable` types from JSON, without Foundation.
///
///     let decoder = FastJSONDecoder()
///     let message = try decoder.decode(Message.self, from: line)
///
/// It validates the document against RFC 8259 and indexes it in one pass, and then converts only the values
/// that the type asks for. To replace Foundation's `JSONDecoder` in existing code, use
/// `FastFoundationDecoder`.
///
/// A decoder is a value: it may be copied, sent to another thread, and used by several at once.
///
/// docs/json.md lists the differences from Foundation. Above all, `Date`, `Data`, `URL` and `Decimal`
/// are decoded by their own `init(from:)`, unless `decode(_:with:)` sets a function for them.
///
/// ## Errors
///
/// The decoder throws the standard library's `DecodingError` with the value's coding path. The description
/// ends with the byte offset, and `location(in:)` gives the line and column. Errors from a type's own
/// `init(from:)` propagate unchanged.
public struct FastJSONDecoder: Sendable {
  /// How member names are converted before they are compared with coding keys.
  public enum KeyDecodingStrategy: Sendable {
    /// Uses member names unchanged.
    case useDefaultKeys
    /// Converts `one_two_three` to `oneTwoThree`, by the same rules as Foundation.
    ///
    /// Underscores between words are removed, and each word but the first is capitalized. Leading and
    /// trailing underscores are preserved. Dictionary keys are data and are not converted.
    case convertFromSnakeCase
    /// Converts each name with a function, which receives the object's coding path followed by the name.
    case custom(@Sendable (_ codingPath: [any CodingKey]) -> any CodingKey)

    var isDefault: Bool {
      if case .useDefaultKeys = self { true } else { false }
    }
  }

  /// How to decode infinity and NaN, which JSON cannot represent.
  public enum NonConformingFloatDecodingStrategy: Sendable {
    /// Throws an error for a string in place of a number.
    case `throw`
    /// Decodes the given strings as infinity, negative infinity and NaN.
    case convertFromString(positiveInfinity: String, negativeInfinity: String, nan: String)
  }

  struct Options: Sendable {
    var keyDecodingStrategy = KeyDecodingStrategy.useDefaultKeys
    var nonConformingFloatDecodingStrategy = NonConformingFloatDecodingStrategy.throw
    var userInfo: [CodingUserInfoKey: any Sendable] = [:]
    var customTypes: CustomTypes = CustomTypes()
    var mirrorsFoundation: Bool = false
  }

  /// Options behind one reference, so that each call retains one object instead of copying them all.
  final class Storage: Sendable {
    let options: Options

    init(_ options: Options) { self.options = options }
  }

  /// Nil for the default options, so that creating a decoder allocates nothing.
  private(set) var storage: Storage?

  var options: Options {
    get { storage?.options ?? Options() }
    set { storage = Storage(newValue) }
  }

  /// Creates a decoder with the default strategies.
  public init() {}

  /// How member names are converted; by default they are unchanged.
  public var keyDecodingStrategy: KeyDecodingStrategy {
    get { options.keyDecodingStrategy }
    set { options.keyDecodingStrategy = newValue }
  }

  /// How infinity and NaN are decoded; by default a string in place of a number is an error.
  public var nonConformingFloatDecodingStrategy: NonConformingFloatDecodingStrategy {
    get { options.nonConformingFloatDecodingStrategy }
    set { options.nonConformingFloatDecodingStrategy = newValue }
  }

  /// Contextual information that types can read from `Decoder.userInfo`.
  public var userInfo: [CodingUserInfoKey: any Sendable] {
    get { options.userInfo }
    set { options.userInfo = newValue }
  }

  /// Whether the decoder follows Foundation where docs/json.md lists a difference for this type.
  package var mirrorsFoundation: Bool {
    get { options.mirrorsFoundation }
    set { options.mirrorsFoundation = newValue }
  }

  /// Sets a function that decodes values of a type instead of its `init(from:)`.
  ///
  ///     decoder.decode(Date.self) { decoder in
  ///       Date(timeIntervalSince1970: try decoder.singleValueContainer().decode(Double.self))
  ///     }
  ///
  /// The function applies to this type wherever it occurs, but not to its subclasses. The function
  /// for a scalar type reads scalars unchanged, so it may fall back on the usual representation.
  public mutating func decode<Value: Decodable>(
    _ type: Value.Type, with function: @escaping @Sendable (any Decoder) throws -> Value
  ) {
    setFunction(for: type, isFinal: CustomTypes.isScalar(type), function)
  }

  /// Sets a function that decodes values of a type and receives the concrete decoder.
  package mutating func setFunction<Value>(
    for type: Value.Type, isFinal: Bool = true,
    _ function: @escaping @Sendable (ValueDecoder) throws -> Value
  ) {
    options.customTypes.set(CustomDecoding(isFinal: isFinal) { try function($1) }, for: type)
  }

  /// The longest document that can be decoded: 512 MiB less one byte.
  public static var maximumByteCount: Int { TextIndex.maximumByteCount }

  /// The maximum number of nested containers (RFC 8259 §9 allows a limit).
  ///
  /// Types decode recursively, so nesting consumes stack space. Foundation has the same limit.
  public static var maximumDepth: Int { 512 }

  // MARK: Decoding

  /// Decodes a value from a document.
  ///
  /// - Throws: `DecodingError.dataCorrupted` if the document is not valid JSON, is longer than
  ///   `maximumByteCount` or nested deeper than `maximumDepth`; otherwise what the type throws.
  /// - Complexity: O(n) in the bytes; the index takes sixteen bytes for each value and each name.
  public func decode<Value: Decodable>(_ type: Value.Type, from text: [UInt8]) throws -> Value {
    let text = TextBytes(bytes: text)
    if storage?.options.customTypes.includesPlainType != true,
      text.count <= Self.maximumByteCount
    {
      // These types need no index. On a mismatch, the session below reports the error.
      if Value.self == String.self, let string = text.string {
        return identity(string, as: Value.self)
      }
      if Value.self == Int.self, let integer = text.integer {
        return identity(integer, as: Value.self)
      }
      if Value.self == [[RawJSON]].self, let rows = text.rows {
        return identity(rows, as: Value.self)
      }
    }
    return try session(for: text).root.decodeOutermost { try $0.decode(type) }
  }

  /// Validates a document and returns the decoder of its outermost value.
  func decoder(for text: [UInt8]) throws -> ValueDecoder {
    try session(for: TextBytes(bytes: text)).root
  }

  /// Calls `decode` with the decoder of a document, which is copied only if a type keeps a decoder.
  ///
  /// - Parameter repair: returns other bytes to decode in place of an invalid document, or nil.
  package func decode<Value>(
    borrowing text: RawSpan, repair: (RawSpan) -> [UInt8]?,
    by decode: (ValueDecoder) throws -> Value
  ) throws -> Value {
    var session: DecodingSession
    do {
      // SAFETY: only the session holds the text. If it outlives this call, it gets a copy below.
      session = try self.session(for: unsafe TextBytes(borrowing: text))
    } catch {
      guard let repaired = repair(text) else { throw error }
      return try decoder(for: repaired).decodeOutermost(decode)
    }
    defer {
      if !isKnownUniquelyReferenced(&session) {
        session.storedText = TextBytes(bytes: [UInt8](copying: text))
      }
    }
    return try session.root.decodeOutermost(decode)
  }

  private func session(for text: TextBytes) throws -> DecodingSession {
    do throws(JSONError) {
      return DecodingSession(
        text, try TextIndex.entries(of: text.span, depthMax: Self.maximumDepth), self)
    } catch {
      throw DecodingError.dataCorrupted(
        DecodingError.Context(codingPath: [], debugDescription: "\(error)", underlyingError: error))
    }
  }

  /// Decodes a value from any collection of UTF-8 bytes, such as a slice of an array; they are copied once.
  ///
  /// - Throws: `DecodingError`, or what the type throws.
  @inlinable
  public func decode<Value: Decodable>(
    _ type: Value.Type, from text: some Collection<UInt8>
  ) throws -> Value {
    try decode(type, from: Array(text))
  }

  /// Decodes a value from bytes that the caller owns; they are copied once.
  ///
  /// - Throws: `DecodingError`, or what the type throws.
  public func decode<Value: Decodable>(_ type: Value.Type, from text: RawSpan) throws -> Value {
    try decode(type, from: [UInt8](copying: text))
  }

  /// Decodes a value from bytes that the caller owns; they are copied once.
  ///
  /// - Throws: `DecodingError`, or what the type throws.
  public func decode<Value: Decodable>(_ type: Value.Type, from text: Span<UInt8>) throws -> Value {
    try text.withBytes { try decode(type, from: $0) }
  }

  /// Decodes a value from a slice of a larger document, such as one that a scanner returned.
  ///
  /// Byte offsets in errors are relative to the start of the slice.
  ///
  /// - Precondition: the slice lies within `text`.
  /// - Throws: `DecodingError`, or what the type throws.
  public func decode<Value: Decodable>(
    _ type: Value.Type, from slice: JSONSlice, of text: RawSpan
  ) throws -> Value {
    try decode(type, from: text.extracting(slice))
  }

  /// Decodes a value from a string.
  ///
  /// - Throws: `DecodingError`, or what the type throws.
  public func decode<Value: Decodable>(_ type: Value.Type, from text: String) throws -> Value {
    try decode(type, from: Array(text.utf8))
  }
}
