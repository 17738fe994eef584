/// The figures that set-full reports beside its verdict, with the latencies sorted.
package struct SetFigures: Sendable {
  package var attemptCount = 0
  package var neverReadCount = 0
  package var staleCount = 0
  /// Milliseconds for each stable element: from when it was known to the last read that missed it.
  package var stableLatencies: [Int64] = []
  /// Milliseconds for each lost element: from when it was known to the last read that found it.
  package var lostLatencies: [Int64] = []
}
