import FastJSON

/// Why a value does not match the requested type.
enum Mismatch: Error {
  /// The value is null.
  case null
  /// The value is of another kind.
  case otherKind
  /// The number is not representable: out of range, or not an integer.
  case number(JSONError)
}

/// Reads the scalar at an entry.
typealias Read<Value> = (UInt32) throws(Mismatch) -> Value

/// A number that the requested type cannot represent; its text is formatted when it is read.
///
/// Foundation throws an error other than `DecodingError` for such a number, and converts it after
/// the outermost `init(from:)`. A decoder that mirrors Foundation does the same with this error.
struct NumberMismatch: Error, CustomStringConvertible {
  /// The number, or its first bytes if it is long.
  let digits: String
  let type: any Any.Type
  let cause: JSONError
  let path: [any CodingKey]

  /// How many bytes of a number an error shows.
  static var digitCountMax: Int { 64 }

  var description: String {
    var message: JSONEmitter = JSONEmitter(capacity: 200)
    message.literal("the number ")
    message.append(digits)
    if digits.utf8.count == Self.digitCountMax { message.literal("…") }
    message.literal(" cannot be decoded as ")
    message.append(ExpectedType(type).name)
    message.literal(": ")
    message.append(cause.kind.explanation)
    return message.text(atByte: cause.offset)
  }

  var decodingError: DecodingError {
    .dataCorrupted(
      DecodingError.Context(codingPath: path, debugDescription: description, underlyingError: cause)
    )
  }
}

/// How an error describes a requested type.
///
/// Types that try one kind of value after another discard most errors, and `DecodingError` needs
/// its text in advance. Asking the runtime for a name would cost more than the rest of the error.
struct ExpectedType {
  let name: String
  /// The scanner's error for a value that is not of this type.
  let kind: JSONError.Kind

  private static let known: [(type: any Any.Type, name: String, kind: JSONError.Kind)] =
    [
      (Bool.self, "Bool", .expectedBoolean), (String.self, "String", .expectedString),
      ([Any].self, "an array", .expectedArray), ([String: Any].self, "an object", .expectedObject),
    ]
    + CustomTypes.scalarTypes.filter { $0 is any Numeric.Type }.map {
      ($0, "\($0)", .expectedNumber)
    }

  init(_ type: any Any.Type) {
    if let index = Self.known.firstIndex(where: { $0.type == type }) {
      (name, kind) = (Self.known[index].name, Self.known[index].kind)
    } else {
      (name, kind) = ("\(type)", type is any Numeric.Type ? .expectedNumber : .expectedValue)
    }
  }
}

extension JSONEmitter {
  fileprivate mutating func append(_ text: String) { text.withBytes { literal($0) } }

  /// Ends a message with a byte offset, and returns it.
  fileprivate mutating func text(atByte offset: Int) -> String {
    literal(" at byte ")
    digits(Int64(offset))
    return text
  }
}

extension DecodingSession {
  /// The error for the value of an entry.
  ///
  /// - Parameter path: the value's coding path.
  @inline(never)
  func error(
    _ mismatch: Mismatch, at index: UInt32, expecting type: any Any.Type, path: [any CodingKey]
  ) -> any Error {
    let entry: IndexEntry = self[index]
    if case .number(let cause) = mismatch {
      var shown: JSONSlice = entry.slice
      shown.end = min(shown.end, shown.start + NumberMismatch.digitCountMax)
      let error: NumberMismatch = NumberMismatch(
        digits: text.text(of: shown), type: type, cause: cause, path: path)
      return mirrorsFoundation ? error : error.decodingError
    }
    let expected: ExpectedType = ExpectedType(type)
    let isContainer: Bool = expected.kind == .expectedArray || expected.kind == .expectedObject
    var message: JSONEmitter = self.message.take() ?? JSONEmitter(capacity: 64)
    message.removeAll()
    message.literal("expected ")
    message.append(expected.name)
    message.literal(", found ")
    message.append(isContainer ? entry.kind.phrase : entry.kind.noun)
    let context: DecodingError.Context = DecodingError.Context(
      codingPath: path, debugDescription: message.text(atByte: entry.slice.start),
      underlyingError: JSONError(expected.kind, at: entry.slice.start))
    self.message = consume message
    if case .null = mismatch { return DecodingError.valueNotFound(type, context) }
    return DecodingError.typeMismatch(type, context)
  }

  /// Returns the error for a missing member.
  @inline(never)
  func missing(_ key: some CodingKey, in object: UInt32, path: [any CodingKey]) -> DecodingError {
    let start = self[object].slice.start
    return .keyNotFound(
      key,
      DecodingError.Context(
        codingPath: path,
        debugDescription: "no member \"\(key.stringValue)\" in the object at byte \(start)",
        underlyingError: InvalidValue(offset: start)))
  }
}

extension JSONKind {
  /// The name of the case, without the cost of reflection.
  fileprivate var noun: String {
    switch self {
    case .object: "object"
    case .array: "array"
    case .string: "string"
    case .number: "number"
    case .boolean: "boolean"
    case .null: "null"
    }
  }
}
