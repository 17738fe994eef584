/// The workload-specific data of a set operation.
package struct SetDetail: OperationDetail {
  package typealias Kind = SetOperationKind

  /// An add's element; a read's first change.
  let first: UInt32
  /// A read's count of changes.
  let changeCount: UInt32
  /// The number of elements that had been created when a read's reply arrived.
  package let createdCount: UInt32
}

extension Operation where Detail == SetDetail {
  /// The element of an add.
  package func element() -> SetElement { detail.first }

  /// The changes of a read, as a range of `SetHistory.changes`.
  func changes() -> Range<Int> {
    Int(detail.first)..<Int(detail.first) + Int(detail.changeCount)
  }
}

/// An element of a set; the generator numbers elements from 0 in order of creation.
package typealias SetElement = UInt32

/// A range of consecutive elements in which two successive reads of one node differ.
package struct SetChange: Equatable, Sendable {
  private let start: SetElement
  /// Twice the number of elements, plus one if they have vanished.
  private let countAndSide: UInt32

  /// - Parameter hasVanished: whether the first read listed the elements and the second did not.
  init(_ elements: Range<SetElement>, hasVanished: Bool) {
    start = elements.lowerBound
    countAndSide = UInt32(elements.count) << 1 | (hasVanished ? 1 : 0)
  }

  package var elements: Range<SetElement> { start..<start + (countAndSide >> 1) }
  package var hasVanished: Bool { countAndSide & 1 == 1 }
}
