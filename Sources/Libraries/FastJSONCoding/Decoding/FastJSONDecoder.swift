import FastJSON

/// Decodes types that are `Decodable` from JSON, without Foundation.
///
///     let decoder = FastJSONDecoder()
///     let message = try decoder.decode(Message.self, from: line)
///
/// It validates the text against RFC 8259 and indexes it in one pass, and then converts only the values that the
/// type asks for. To replace Foundation's `JSONDecoder` in existing code, use `FastFoundationDecoder`.
///
/// A decoder is a value: it may be copied, sent to another thread, and used by several at once.
///
/// ## Differences from Foundation's JSONDecoder
///
/// - Half a surrogate pair (`"\ud800"`), which stands for no character, is decoded as U+FFFD; Foundation
///   refuses it. `RawJSON` keeps it.
/// - An integer may be written as `1.0`, `12e3` or `1500e-2`, as in Foundation, but is worked out
///   exactly: `1.0000000000000001` is no integer, `9007199254740993.0` is one.
/// - Names are equal if their bytes are (RFC 8259 §8.3); for Foundation, if they are canonically
///   equivalent. Of a name that occurs twice in an object the first counts, as there.
/// - A comma after the last member or element is refused, as is every other fault of the text, even in values
///   that the type does not ask for.
/// - If a `Bool` is null, the error is `valueNotFound`, as for every other type; Foundation throws `typeMismatch`.
/// - A number too small for a `Double` becomes zero; Foundation refuses it.
/// - Encodings are not guessed: the text is UTF-8, without a byte-order mark.
/// - There is not JSON5, and no top-level value is assumed to be an object.
/// - `Date`, `Data`, `URL` and `Decimal` are decoded by their own `init(from:)`, since this module does not know
///   Foundation. Use `FastFoundationDecoder` of FastJSONFoundation for Foundation's forms, or `decode(_:with:)`.
///
/// ## Errors
///
/// The standard library's `DecodingError`, with the path of the value, whose description ends with the
/// byte of the text, and whose `location(in:)` gives the line and column. What a type's own
/// `init(from:)` throws is passed on.
public struct FastJSONDecoder: Sendable {
  /// How names of members are changed before they are compared with keys.
  public enum KeyDecodingStrategy: Sendable {
    /// They stay as they are.
    case useDefaultKeys
    /// `one_two_three` becomes `oneTwoThree`: underscores between words go, and each word but the first
    /// is capitalized; underscores at the beginning and the end stay. The same rules as Foundation's.
    ///
    /// The keys of dictionaries are data and stay as they are.
    case convertFromSnakeCase
    /// What the function makes of a name; it gets the path of the object with the name after it.
    case custom(@Sendable (_ codingPath: [any CodingKey]) -> any CodingKey)

    var isDefault: Bool {
      if case .useDefaultKeys = self { true } else { false }
    }
  }

  /// How infinity and not-a-number are treated, for which JSON has no form.
  public enum NonConformingFloatDecodingStrategy: Sendable {
    /// A string instead of a number is an error.
    case `throw`
    /// These strings stand for infinity, negative infinity and not-a-number.
    case convertFromString(positiveInfinity: String, negativeInfinity: String, nan: String)
  }

  struct Options: Sendable {
    var keyDecodingStrategy = KeyDecodingStrategy.useDefaultKeys
    var nonConformingFloatDecodingStrategy = NonConformingFloatDecodingStrategy.throw
    var userInfo: [CodingUserInfoKey: any Sendable] = [:]
    var customTypes: CustomTypes = CustomTypes()
  }

  /// Options behind one reference, so that each call retains one object instead of copying them all.
  final class Storage: Sendable {
    let options: Options
    let convertsNames: Bool

    init(_ options: Options) {
      self.options = options
      convertsNames = !options.keyDecodingStrategy.isDefault
    }
  }

  /// Nil for the default options, so that creating a decoder allocates nothing.
  private(set) var storage: Storage?

  var options: Options {
    get { storage?.options ?? Options() }
    set { storage = Storage(newValue) }
  }

  /// A decoder with the usual strategies.
  public init() {}

  /// How names are changed; by default they stay as they are.
  public var keyDecodingStrategy: KeyDecodingStrategy {
    get { options.keyDecodingStrategy }
    set { options.keyDecodingStrategy = newValue }
  }

  /// How infinity and not-a-number are treated; by default they are errors.
  public var nonConformingFloatDecodingStrategy: NonConformingFloatDecodingStrategy {
    get { options.nonConformingFloatDecodingStrategy }
    set { options.nonConformingFloatDecodingStrategy = newValue }
  }

  /// The `userInfo` of the decoders that types get.
  public var userInfo: [CodingUserInfoKey: any Sendable] {
    get { options.userInfo }
    set { options.userInfo = newValue }
  }

  /// Sets a function that decodes values of a type instead of its `init(from:)`.
  ///
  ///     decoder.decode(Date.self) { decoder in
  ///       Date(timeIntervalSince1970: try decoder.singleValueContainer().decode(Double.self))
  ///     }
  ///
  /// It holds for this type wherever it occurs, but not for its subclasses.
  public mutating func decode<Value: Decodable>(
    _ type: Value.Type, with function: @escaping @Sendable (any Decoder) throws -> Value
  ) {
    setFunction(for: type, function)
  }

  /// Sets a function that decodes values of a type and receives the concrete decoder.
  package mutating func setFunction<Value>(
    for type: Value.Type, _ function: @escaping @Sendable (ValueDecoder) throws -> Value
  ) {
    options.customTypes.set(CustomDecoding(function), for: type)
  }

  /// The longest text that can be decoded: 512 MiB less one byte.
  public static var maximumByteCount: Int { TextIndex.maximumByteCount }

  /// How many containers may be open at once (RFC 8259 §9 allows a limit).
  ///
  /// Types decode by recursion, so that the depth of a text is the depth of the stack; it is the limit
  /// that Foundation has.
  public static var maximumDepth: Int { 512 }

  // MARK: Decoding

  /// Decodes a value from a text.
  ///
  /// - Throws: `DecodingError.dataCorrupted` if the text is not valid JSON, is longer than
  ///   `maximumByteCount` or nested deeper than `maximumDepth`; otherwise what the type throws.
  /// - Complexity: O(n) in the bytes; the index takes sixteen bytes for each value and each name.
  public func decode<Value: Decodable>(_ type: Value.Type, from text: [UInt8]) throws -> Value {
    let text = TextBytes(bytes: text)
    if storage?.options.customTypes.includesPlainType != true,
      text.bytes.count <= Self.maximumByteCount
    {
      // These need no index. What does not fit is left to the session, which finds the error.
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
    return try session(for: text).root.decode(type)
  }

  /// Validates a text and returns the decoder of its outermost value.
  package func decoder(for text: [UInt8]) throws -> ValueDecoder {
    try session(for: TextBytes(bytes: text)).root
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

  /// Decodes a value from a slice of a larger text, which a scanner gave.
  ///
  /// Bytes in errors are counted from the beginning of the slice.
  ///
  /// - Precondition: the slice lies within the text.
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
