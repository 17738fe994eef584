/// An error in reading a JSON document, with its kind and byte offset.
public struct JSONError: Error, Sendable, BitwiseCopyable {
  @usableFromInline var cause: Cause
  /// The byte offset of the first invalid byte, or the length of the document if it ends early.
  public var offset: Int

  /// Creates an error of the given kind at a byte offset.
  @inlinable
  public init(_ kind: Kind, at offset: Int) {
    cause = .rule(kind)
    self.offset = offset
  }

  /// What was expected, or what rule was broken.
  public var kind: Kind {
    get {
      switch cause {
      case .rule(let kind), .otherValue(let kind, _), .otherEncoding(let kind, _): kind
      case .excessLength: .trailingBytes
      }
    }
    set { cause = .rule(newValue) }
  }

  /// The kind of the value at `offset`, if the caller requested a different kind.
  public var foundKind: JSONKind? {
    if case .otherValue(_, let found) = cause { found } else { nil }
  }

  /// The broken rule, and what the scanner found instead if it can tell.
  ///
  /// `Kind` gets no cases for these, since programs switch over it. One enum keeps the error within two
  /// registers.
  @usableFromInline
  enum Cause: Sendable, BitwiseCopyable {
    case rule(Kind)
    case otherValue(Kind, JSONKind)
    case otherEncoding(Kind, TextEncoding)
    /// The document is too long for an index; the offset is the limit.
    case excessLength
  }

  /// The rule that the document breaks.
  public enum Kind: UInt8, Sendable, BitwiseCopyable {
    /// A value was expected (RFC 8259 §3), or a literal is misspelt.
    case expectedValue
    /// `{` was expected: the value is not an object (§4).
    case expectedObject
    /// `[` was expected: the value is not an array (§5).
    case expectedArray
    /// A `"` was expected: the value is not a string (§7).
    case expectedString
    /// A quoted member name was expected (§4).
    case expectedName
    /// `:` was expected after a name (§4).
    case expectedColon
    /// `,` or `}` was expected after a member of an object (§4).
    case expectedCommaOrBrace
    /// `,` or `]` was expected after an element of an array (§5).
    case expectedCommaOrBracket
    /// A number was expected: the value is of another kind (§6).
    case expectedNumber
    /// A digit was expected: after a sign, a point or an exponent's `e` (§6).
    case expectedDigit
    /// The number has a leading zero followed by more digits (§6).
    case leadingZero
    /// An integer was expected: the number has a fraction or an exponent.
    case expectedInteger
    /// The number does not fit the requested type.
    case numberOutOfRange
    /// `true` or `false` was expected.
    case expectedBoolean
    /// `null` was expected.
    case expectedNull
    /// A string contains an unescaped control character below U+0020 (§7).
    case controlCharacter
    /// A backslash is followed by a character that is not a valid escape (§7).
    case invalidEscape
    /// `\u` is not followed by four hexadecimal digits (§7).
    case invalidUnicodeEscape
    /// The bytes are not well-formed UTF-8 (§8.1; RFC 3629 §4).
    case invalidUTF8
    /// Containers are nested deeper than `JSONScanner.maximumDepth` (§9).
    case tooDeep
    /// The document ended in the middle of a value.
    case unexpectedEnd
    /// Something other than whitespace follows the value (§2).
    case trailingBytes
    /// A scanner method was called out of order, which is a mistake of the caller and not of the document.
    case misplacedCall
  }
}

extension JSONError: Equatable {
  /// Returns whether two errors have the same kind and offset.
  public static func == (first: JSONError, second: JSONError) -> Bool {
    first.kind == second.kind && first.offset == second.offset
  }
}

extension JSONError: CustomStringConvertible {
  /// One line with the cause and the byte offset.
  public var description: String {
    switch cause {
    case .rule: "\(kind.explanation) at byte \(offset)"
    case .otherValue(_, let value): "\(kind.explanation), found \(value.phrase) at byte \(offset)"
    case .otherEncoding(_, let encoding): "\(encoding.explanation) at byte \(offset)"
    case .excessLength: "the text is longer than the limit of \(offset) bytes"
    }
  }
}

extension JSONKind {
  /// The name of the kind in error messages.
  package var phrase: String {
    switch self {
    case .object: "an object"
    case .array: "an array"
    case .string: "a string"
    case .number: "a number"
    case .boolean: "a boolean"
    case .null: "null"
    }
  }
}

extension JSONError.Kind {
  /// A short description of the broken rule, without the position.
  public var explanation: String {
    switch self {
    case .expectedValue: "expected a value"
    case .expectedObject: "expected an object"
    case .expectedArray: "expected an array"
    case .expectedString: "expected a string"
    case .expectedName: "expected a name in quotes"
    case .expectedColon: "expected ':' after the name"
    case .expectedCommaOrBrace: "expected ',' or '}'"
    case .expectedCommaOrBracket: "expected ',' or ']'"
    case .expectedNumber: "expected a number"
    case .expectedDigit: "expected a digit"
    case .leadingZero: "a number must not begin with 0 and further digits"
    case .expectedInteger: "expected an integer without fraction or exponent"
    case .numberOutOfRange: "the number is out of range"
    case .expectedBoolean: "expected true or false"
    case .expectedNull: "expected null"
    case .controlCharacter: "control characters in strings must be escaped"
    case .invalidEscape: "no such escape"
    case .invalidUnicodeEscape: "\\u needs four hexadecimal digits"
    case .invalidUTF8: "the bytes are not UTF-8"
    case .tooDeep: "nested too deeply"
    case .unexpectedEnd: "the text ends too early"
    case .trailingBytes: "something follows the value"
    case .misplacedCall: "a scanner method was called out of order"
    }
  }
}
