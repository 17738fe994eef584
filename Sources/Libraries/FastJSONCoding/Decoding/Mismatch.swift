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

extension DecodingSession {
  /// The error for the value of an entry.
  ///
  /// - Parameter path: the value's coding path.
  @inline(never)
  func error(
    _ mismatch: Mismatch, at index: UInt32, expecting type: any Any.Type, path: [any CodingKey]
  ) -> DecodingError {
    let entry = self[index]
    let start = entry.slice.start
    func context(_ description: String, _ cause: JSONError) -> DecodingError.Context {
      DecodingError.Context(
        codingPath: path, debugDescription: "\(description) at byte \(cause.offset)",
        underlyingError: cause)
    }
    let expected: JSONError = JSONError(Self.expected(type), at: start)
    // For a container, the requested type is a placeholder whose name would not help the reader.
    let isContainer: Bool = expected.kind == .expectedArray || expected.kind == .expectedObject
    let message: String =
      isContainer
      ? "\(expected.kind.explanation), found \(entry.kind.phrase)"
      : "expected \(type), found \(entry.kind)"
    switch mismatch {
    case .null: return .valueNotFound(type, context(message, expected))
    case .otherKind: return .typeMismatch(type, context(message, expected))
    case .number(let cause):
      let digits = text.text(of: entry.slice)
      return .dataCorrupted(
        context(
          "the number \(digits) cannot be decoded as \(type): \(cause.kind.explanation)", cause))
    }
  }

  /// The scanner's error for a value that is not of this type.
  private static func expected(_ type: any Any.Type) -> JSONError.Kind {
    switch type {
    case is String.Type: .expectedString
    case is Bool.Type: .expectedBoolean
    case is [Any].Type: .expectedArray
    case is [String: Any].Type: .expectedObject
    case is any Numeric.Type: .expectedNumber
    default: .expectedValue
    }
  }

  /// Returns the error for a missing member.
  @inline(never)
  func missing(
    _ key: some CodingKey, in object: UInt32, path: [any CodingKey]
  ) -> DecodingError {
    let start = self[object].slice.start
    return .keyNotFound(
      key,
      DecodingError.Context(
        codingPath: path,
        debugDescription: "no member \"\(key.stringValue)\" in the object at byte \(start)",
        underlyingError: InvalidValue(offset: start)))
  }
}
