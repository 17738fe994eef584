/// Why some EDN or Fressian cannot be read.
enum DataFault: Error, Equatable, Sendable {
  /// The bytes end within a value. More of a file may help.
  case ended
  /// Something stands there that no file of Maelstrom has.
  case malformed
  /// Values lie deeper in each other than `DataLimits.depthMax`.
  case tooDeep
  /// A string or a number is larger than any that Maelstrom takes from a node.
  case tooLong
}

/// What the readers of EDN and Fressian take at most.
enum DataLimits {
  /// As deep as `JSONScanner` goes, which reads what they write.
  static let depthMax = 1000
  /// Bytes of a whole number of any size: Maelstrom reads numbers of up to 1,000 digits.
  static let integerByteCountMax = 512
}
