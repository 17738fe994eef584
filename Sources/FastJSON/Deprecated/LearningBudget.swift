/// A budget that decides whether learning and matching document shapes pays off.
///
/// Learning a document costs as much as scanning several, so it spends credit, and each match earns some.
/// Without credit nothing is tried or learned. After 1,024 more documents there is credit for another attempt,
/// since the input may have changed.
@usableFromInline
@frozen
struct LearningBudget: Sendable {
  @usableFromInline var credit: Int
  @usableFromInline var skippedCount = 0

  @inlinable
  static var creditMax: Int { 64 }
  @inlinable
  static var cost: Int { 8 }

  @inlinable
  init() {
    credit = Self.creditMax
  }

  /// Returns whether to try matching the next document; call it once per document.
  @inlinable
  @inline(__always)
  mutating func shouldTry() -> Bool {
    if credit >= Self.cost { return true }
    skippedCount &+= 1
    guard skippedCount == 1024 else { return false }
    skippedCount = 0
    credit = 2 * Self.cost
    return true
  }

  /// Returns whether to learn an unmatched document, and if so spends the credit.
  @inlinable
  @inline(__always)
  mutating func shouldLearn() -> Bool {
    guard credit >= Self.cost else { return false }
    credit &-= Self.cost
    return true
  }

  /// Records a match.
  @inlinable
  @inline(__always)
  mutating func recordMatch() {
    if credit < Self.creditMax { credit &+= 1 }
  }

  /// Whether most recent documents have matched.
  @inlinable
  var isEffective: Bool { credit >= Self.creditMax / 2 }
}
