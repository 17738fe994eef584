/// Decides whether it is worth the time to learn how texts are written, and to compare others with that.
///
/// Learning a text costs as much as scanning several, so it spends credit, and each recognised text earns
/// some. Without credit nothing is tried or learnt. After 1,024 more texts there is credit for another
/// attempt, since the input may have changed.
@usableFromInline
@frozen
struct WorthOfLearning: Sendable {
  @usableFromInline var credit: Int
  @usableFromInline var passedCount = 0

  @inlinable
  static var creditMax: Int { 64 }
  @inlinable
  static var price: Int { 8 }

  @inlinable
  init() {
    credit = Self.creditMax
  }

  /// Whether the next text is to be compared with what is known; asked once a text.
  @inlinable
  @inline(__always)
  mutating func isWorthTrying() -> Bool {
    if credit >= Self.price { return true }
    passedCount &+= 1
    guard passedCount == 1024 else { return false }
    passedCount = 0
    credit = 2 * Self.price
    return true
  }

  /// Whether a text is to be learnt that was not known; if so, it is paid for.
  @inlinable
  @inline(__always)
  mutating func isWorthLearning() -> Bool {
    guard credit >= Self.price else { return false }
    credit &-= Self.price
    return true
  }

  /// Notes that a text was known.
  @inlinable
  @inline(__always)
  mutating func hasHelped() {
    if credit < Self.creditMax { credit &+= 1 }
  }

  /// Whether most of the last texts were known.
  @inlinable
  var isHelping: Bool { credit >= Self.creditMax / 2 }
}
