import FastJSON

extension DecodingError {
  /// Returns the line and column of an error of `FastJSONDecoder` in the UTF-8 bytes that were decoded.
  ///
  /// - Returns: nil for an error that a type's own `init(from:)` or another decoder created.
  /// - Complexity: O(n) in the bytes before the error.
  public func location(in text: some Sequence<UInt8>) -> JSONLocation? {
    let cause: (any Error)? = context?.underlyingError
    let offset: Int? = (cause as? JSONError)?.offset ?? (cause as? InvalidValue)?.offset
    return offset.map { JSONLocation(ofByte: $0, in: text) }
  }

  /// The context of any case.
  package var context: Context? {
    switch self {
    case .typeMismatch(_, let context), .valueNotFound(_, let context),
      .keyNotFound(_, let context), .dataCorrupted(let context):
      context
    @unknown default: nil
    }
  }
}

/// The underlying error of a `DecodingError` that no `JSONError` describes, such as a missing member.
struct InvalidValue: Error, CustomStringConvertible {
  let offset: Int

  var description: String { "the value at byte \(offset) does not fit the type" }
}
