import MKPlatform

// The values that a counter may have after all adds have completed.
//
// Every acknowledged add counts, and an add with an unknown outcome may or may not count. The acceptable
// values are therefore the sum of the former plus any subset sum of the latter. Maelstrom stores them as
// ranges and doubles the ranges for each unknown add. Here each value is a bit, and an add of d ORs the bit
// set with itself shifted by d. There are two optimizations:
// 1. A negative delta is assumed to count and may then be undone, so all shifts go upwards.
// 2. Equal deltas are grouped. m adds of d yield 0, d, … m·d, as do one add each of d, 2d, 4d and so on,
//    plus one for the remainder of m. There are ten deltas, so few shifts are needed however many adds are
//    unknown.

/// The values that a final read may show.
package struct AcceptableSums: Equatable {
  private var least: Int64
  private var words: [UInt64]
  /// The distance from the least sum to the greatest.
  private var span: Int

  /// The sums of `definite` and any of `unknown`.
  ///
  /// - Complexity: O(d · log n · s / 64) for d different deltas, n of them, and s the sum of their
  ///   magnitudes.
  init(definite: Int64, unknown: [Int64: Int]) {
    least = definite
    span = 0
    for (delta, count) in unknown {
      if delta < 0 { least += delta * Int64(count) }
      span += Int(delta.magnitude) * count
    }
    words = Array(repeating: 0, count: span / 64 + 1)
    words[0] = 1
    for (delta, count) in unknown.sorted(on: \.key) where delta != 0 {
      var rest = count
      var step = 1
      while rest > 0 {
        let groupCount = min(step, rest)
        addShifted(by: Int(delta.magnitude) * groupCount)
        rest -= groupCount
        step *= 2
      }
    }
  }

  /// ORs the bit set with itself, shifted up by `distance`.
  private mutating func addShifted(by distance: Int) {
    let wordDistance = distance / 64
    let bitDistance = UInt64(distance % 64)
    // Iterate from the top down, so that no word is read after it has been changed.
    for target in words.indices.reversed() where target >= wordDistance {
      let source = target - wordDistance
      var shifted = words[source] << bitDistance
      if bitDistance > 0, source > 0 { shifted |= words[source - 1] >> (64 - bitDistance) }
      words[target] |= shifted
    }
  }

  /// The least and the greatest sum.
  package var bounds: ClosedRange<Int64> { least...least + Int64(span) }

  /// Whether a final read may return `value`.
  package func contains(_ value: Int64) -> Bool {
    let (bit, overflows) = value.subtractingReportingOverflow(least)
    guard !overflows, 0 <= bit, bit <= span else { return false }
    return words[Int(bit) / 64] & 1 << UInt64(bit % 64) != 0
  }

  /// The values as Maelstrom reports them: closed ranges in ascending order.
  package var ranges: [ClosedRange<Int64>] {
    var ranges: [ClosedRange<Int64>] = []
    var start: Int64?
    for bit in 0...Int64(span) + 1 {
      if contains(least + bit) {
        start = start ?? least + bit
      } else if let first = start {
        ranges.append(first...least + bit - 1)
        start = nil
      }
    }
    return ranges
  }
}
