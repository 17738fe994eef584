/// An error in EDN or Fressian input.
package enum DataError: Error, Equatable, Sendable {
  /// The input ends inside a value; reading more of the file may help.
  case ended
  /// The data has a form that Maelstrom never writes.
  case malformed
  /// Values are nested deeper than `DataLimits.depthMax`.
  case tooDeep
  /// A string or a number is larger than any that Maelstrom accepts from a node.
  case tooLong
}

/// The limits of the EDN and Fressian readers.
enum DataLimits {
  /// The nesting limit, equal to that of `JSONScanner`, which parses the readers' output.
  static let depthMax = 1000
  /// The maximum size in bytes of a big integer; Maelstrom reads numbers of up to 1,000 digits.
  static let integerByteCountMax = 512
  /// The largest magnitude of a time in nanoseconds: 73 years, so that differences of times do not overflow.
  static let timeMax: Int64 = 1 << 61
  /// The largest cached value as JSON.
  ///
  /// Cached values can contain each other, and so grow exponentially.
  static let cachedValueByteCountMax: Int = 1 << 20
}
