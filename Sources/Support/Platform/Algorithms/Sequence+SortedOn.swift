// The standard library's sort is specialised for each element type and comparison, at two kilobytes
// of code each. Most sorts in this package have an integer key, so they share one specialisation.

extension Sequence {
  /// Returns the elements stably sorted by an integer key.
  @inlinable
  package func sorted(on number: (Element) -> some BinaryInteger) -> [Element] {
    let elements = Array(self)
    return sortedIndices(of: elements.map { Int64(clamping: number($0)) }).map { elements[$0] }
  }
}

/// Returns the indices of the numbers in ascending order of their values.
@usableFromInline
package func sortedIndices(of numbers: [Int64]) -> [Int] {
  var pairs = numbers.enumerated().map { (index: $0, number: $1) }
  pairs.sort { ($0.number, $0.index) < ($1.number, $1.index) }
  return pairs.map(\.index)
}
