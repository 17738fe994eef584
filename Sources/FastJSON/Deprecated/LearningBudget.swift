/// A budget that decides whether learning and matching document shapes pays off.
///
/// Learning a document costs as much as scanning several, so it spends credit, and each match earns some.
/// Without credit nothing is tried or learnt. After 1,024 more documents there is credit for another attempt,
/// since the input may have changed.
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

  /// Returns whether to try matching the next document; call it once per document.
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

  /// Returns whether to learn an unmatched document, and if so spends the credit.
  @inlinable
  @inline(__always)
  mutating func isWorthLearning() -> Bool {
    guard credit >= Self.price else { return false }
    credit &-= Self.price
    return true
  }

  /// Records a match.
  @inlinable
  @inline(__always)
  mutating func hasHelped() {
    if credit < Self.creditMax { credit &+= 1 }
  }

  /// Whether most recent documents have matched.
  @inlinable
  var isHelping: Bool { credit >= Self.creditMax / 2 }
}
