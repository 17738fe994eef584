/// What an operation on a growing set was about, as `SetHistory` keeps it.
package struct SetDetail: OperationDetail {
  package typealias Kind = SetOperationKind

  /// An add's element; a read's first change.
  let first: UInt32
  /// A read's count of changes.
  let changeCount: UInt32
  /// How many elements had been made when a read's reply came.
  let createdCount: UInt32
}

extension Operation where Detail == SetDetail {
  /// The element of an add.
  package func element() -> SetElement { detail.first }

  /// The changes of a read, as a range of `SetHistory.changes`.
  func changes() -> Range<Int> {
    Int(detail.first)..<Int(detail.first) + Int(detail.changeCount)
  }
}

/// An element of a set: the generator counts them up from 0, in the order in which they are made.
package typealias SetElement = UInt32

/// Neighbouring elements in which the lists of two reads differ, one after the other by the same node.
package struct SetChange: Equatable, Sendable {
  private let start: SetElement
  /// Twice their count, and one more if they have vanished.
  private let countAndSide: UInt32

  /// - Parameter hasVanished: whether the first read listed them, and not the second one.
  init(_ elements: Range<SetElement>, hasVanished: Bool) {
    start = elements.lowerBound
    countAndSide = UInt32(elements.count) << 1 | (hasVanished ? 1 : 0)
  }

  package var elements: Range<SetElement> { start..<start + countAndSide >> 1 }
  package var hasVanished: Bool { countAndSide & 1 == 1 }
}
