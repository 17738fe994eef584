import FastJSON

/// Encodes `Encodable` types as JSON, without Foundation.
///
///     let encoder = FastJSONEncoder()
///     let line = try encoder.encode(message)       // [UInt8]
///     try encoder.encode(message, into: &emitter)  // after what the emitter holds
///
/// It is used like Foundation's `JSONEncoder` and produces the same values. It is faster because it writes
/// members directly, and builds a tree only for an unusual order of calls, to sort or to indent.
///
/// An encoder is a value: it may be copied, sent to another thread, and used by several at once.
///
/// docs/json.md lists the differences from Foundation. Above all, `Date`, `Data`, `URL` and `Decimal`
/// are encoded by their own `encode(to:)`, unless `encode(_:with:)` sets a function for them.
///
/// ## Errors
///
/// The encoder throws the standard library's `EncodingError.invalidValue` with the value's coding path, and
/// propagates errors from a type's own `encode(to:)`. It also throws if a type writes two values,
/// or containers of two kinds, in one place.
public struct FastJSONEncoder: Sendable {
  /// Options for the formatting of the output.
  public struct OutputFormatting: OptionSet, Sendable {
    /// The bit mask of the options.
    public let rawValue: UInt8

    /// Creates options from a bit mask.
    public init(rawValue: UInt8) { self.rawValue = rawValue }

    /// Puts each member and element on its own line, indented by two spaces per level, as Foundation does.
    ///
    /// Raw values are reformatted too.
    public static let prettyPrinted = OutputFormatting(rawValue: 1)
    /// Sorts the members of each object, including those in raw values, by the UTF-8 bytes of their names.
    public static let sortedKeys = OutputFormatting(rawValue: 2)
    /// Writes a backslash before each slash in a string, as Foundation does by default.
    public static let escapingSlashes = OutputFormatting(rawValue: 4)
  }

  /// How coding keys are converted to member names.
  public enum KeyEncodingStrategy: Sendable {
    /// Uses coding keys unchanged.
    case useDefaultKeys
    /// Converts `oneTwoThree` to `one_two_three`, by the same rules as Foundation.
    ///
    /// `myURLProperty` becomes `my_url_property`. Dictionary keys are data and are not converted.
    case convertToSnakeCase
    /// Converts each key with a function, which receives the coding path with the key as its last component.
    case custom(@Sendable (_ codingPath: [any CodingKey]) -> any CodingKey)

    var isDefault: Bool {
      if case .useDefaultKeys = self { true } else { false }
    }
  }

  /// How to encode infinity and NaN, which JSON cannot represent.
  public enum NonConformingFloatEncodingStrategy: Sendable {
    /// Throws an error for infinity and NaN.
    case `throw`
    /// Encodes infinity, negative infinity and NaN as the given strings.
    case convertToString(positiveInfinity: String, negativeInfinity: String, nan: String)
  }

  /// Creates an encoder with the default strategies.
  public init() {}

  /// The formatting of the output; by default it has no whitespace.
  public var outputFormatting: OutputFormatting = []

  /// How coding keys are converted; by default they are unchanged.
  public var keyEncodingStrategy: KeyEncodingStrategy = .useDefaultKeys

  /// How infinity and NaN are encoded; by default they are errors.
  public var nonConformingFloatEncodingStrategy: NonConformingFloatEncodingStrategy = .throw

  /// Contextual information that types can read from `Encoder.userInfo`.
  public var userInfo: [CodingUserInfoKey: any Sendable] = [:]

  /// Whether the encoder follows Foundation where docs/json.md lists a difference for this type.
  package var mirrorsFoundation: Bool = false

  var customTypes: CustomTypes = CustomTypes()

  /// Sets a function that encodes values of a type instead of its `encode(to:)`.
  ///
  ///     encoder.encode(Date.self) { date, encoder in
  ///       var container = encoder.singleValueContainer()
  ///       try container.encode(date.timeIntervalSince1970)
  ///     }
  ///
  /// The function applies to this type wherever it occurs, but not to its subclasses. The function
  /// for a scalar type writes scalars unchanged, so it may fall back on the usual representation.
  public mutating func encode<Value: Encodable & SendableMetatype>(
    _ type: Value.Type, with function: @escaping @Sendable (Value, any Encoder) throws -> Void
  ) {
    setFunction(for: type, isFinal: CustomTypes.isScalar(type), function)
  }

  /// Sets a function that encodes values of a type and receives the concrete encoder.
  package mutating func setFunction<Value>(
    for type: Value.Type, isFinal: Bool = true,
    _ function: @escaping @Sendable (Value, ValueEncoder) throws -> Void
  ) {
    customTypes.set(CustomEncoding(isFinal: isFinal, function), for: type)
  }

  /// The maximum number of nested containers, which equals the limit of `FastJSONDecoder`.
  public static var maximumDepth: Int { 512 }

  static var tooDeep: String { "nested deeper than \(maximumDepth)" }

  // MARK: Encoding

  /// Encodes a value as a JSON document in UTF-8.
  ///
  /// - Throws: `EncodingError.invalidValue` for infinity or NaN without a replacement string, for nesting
  ///   deeper than `maximumDepth`, or if the value encodes nothing; otherwise what the type throws.
  /// - Complexity: O(n) in the bytes; sorting or indenting takes a second pass.
  public func encode<Value: Encodable>(_ value: Value) throws -> [UInt8] {
    try encode(value) { [UInt8](copying: $0) }
  }

  /// Encodes a value and appends it to an emitter's output.
  ///
  /// The value becomes the next element of an array, the value of the last name emitted, or a whole document.
  ///
  /// - Throws: the errors of `encode(_:)`; the emitter is then unchanged.
  public func encode<Value: Encodable>(_ value: Value, into emitter: inout JSONEmitter) throws {
    try encode(value) { emitter.raw($0) }
  }

  /// Encodes a value and returns the result of calling `copy` with the output.
  package func encode<Value: Encodable, Output>(
    _ value: Value, copy: (RawSpan) -> Output
  ) throws -> Output {
    let session: EncodingSession = EncodingSession(self)
    if session.plain(value) {
      session.completeValue()
    } else {
      let root: ValueEncoder = session.root
      _ = try root.path.reusingNodes { try session.encode(value, by: root, isNew: true) }
    }
    guard !session.isEmpty(EncodingSession.rootID) else {
      throw EncodingError(value, "the value encoded nothing")
    }
    return try session.withOutput(
      formatting: outputFormatting.intersection([.sortedKeys, .prettyPrinted])
    ) { text in
      if let failure = session.tree.failure { throw EncodingError(value, failure) }
      return copy(text)
    }
  }
}

extension EncodingError {
  init(_ value: Any, at path: [any CodingKey] = [], _ message: String) {
    self = .invalidValue(value, Context(codingPath: path, debugDescription: message))
  }
}
