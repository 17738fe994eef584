// The standard library's sort is compiled anew for each type of element and each comparison, and takes two
// kilobytes each time. Most of what is sorted has a number to sort it by, so that one sort can do for all.

extension Sequence {
  /// The elements in the order of a number that each has; those with the same number stay in their order.
  @inlinable
  package func sorted(on number: (Element) -> some BinaryInteger) -> [Element] {
    let elements = Array(self)
    return places(inOrderOf: elements.map { Int64(clamping: number($0)) }).map { elements[$0] }
  }
}

/// The places of the numbers, the least number's first.
@usableFromInline
package func places(inOrderOf numbers: [Int64]) -> [Int] {
  var places = numbers.enumerated().map { (place: $0, number: $1) }
  places.sort { ($0.number, $0.place) < ($1.number, $1.place) }
  return places.map(\.place)
}
