/// The identifier of a record within its log, which clients poll from and commit.
///
/// The offsets of a log increase from record to record. They need not start at 0 and may have gaps,
/// so the difference of two offsets is not a count of records.
public struct Offset: Comparable, Hashable, Sendable {
  /// The offset as an integer, as it appears on the wire.
  public var rawValue: Int64

  /// Creates an offset from any integer; a poll may start at a negative offset.
  @inlinable
  public init(_ rawValue: Int64) {
    self.rawValue = rawValue
  }

  /// The lowest offset a record can have.
  @inlinable
  public static var first: Offset { Offset(0) }

  /// The highest offset that `append(_:to:at:)` accepts, 2⁶² − 1.
  ///
  /// Beyond it there is room for another 2⁶² records, so no log ever runs out of offsets, and
  /// `endOffset + 1` cannot overflow, whatever a peer or a client asks for.
  @inlinable
  public static var last: Offset { Offset(Int64.max >> 1) }

  /// Whether `left` comes before `right` in a log.
  @inlinable
  public static func < (left: Offset, right: Offset) -> Bool {
    left.rawValue < right.rawValue
  }
}

extension Offset: ExpressibleByIntegerLiteral {
  /// Creates an offset from an integer literal.
  @inlinable
  public init(integerLiteral value: Int64) {
    self.init(value)
  }
}

extension Offset: CustomStringConvertible {
  /// The offset in decimal digits.
  public var description: String { rawValue.description }
}
