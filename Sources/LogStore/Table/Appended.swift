/// The result of an append.
public struct Appended: Equatable, Sendable {
  /// The offset that was assigned to the record.
  public let offset: Offset
  /// The decimal digits of the offset, or nil if it has more than eight.
  ///
  /// - Note: This property exists for `maelstrom-kafka` and is not part of the documented API.
  public let digits: OffsetDigits?

  @inlinable
  init(offset: Offset, digits: OffsetDigits?) {
    self.offset = offset
    self.digits = digits
  }
}
