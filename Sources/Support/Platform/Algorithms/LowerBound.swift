/// Returns the first index in `range` for which `isBelow` is false, or the range's end, by binary
/// search.
///
/// - Precondition: `isBelow` is true up to some index and false from there on.
/// - Complexity: O(log n) calls of `isBelow`.
@inlinable
@inline(__always)
package func lowerBound(in range: Range<Int>, where isBelow: (Int) -> Bool) -> Int {
  var low = range.lowerBound
  var count = range.count
  // Invariant: all before `low` are below; all from `low + count` on are not.
  while count > 0 {
    let half = count &>> 1
    if isBelow(low &+ half) {
      low = low &+ half &+ 1
      count = count &- half &- 1
    } else {
      count = half
    }
  }
  return low
}
