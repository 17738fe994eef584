import TestSupport
import Testing

@testable import MKPlatform

/// Method: random insertions and removals beside an array that is sorted each time.
@Suite struct MinHeapTests {
  @Test func theHeapAgreesWithASortedArray() {
    var random = SeededGenerator()
    for _ in 0..<200 {
      var heap = MinHeap<Int>()
      var sorted: [Int] = []
      for _ in 0..<Int.random(in: 1...200, using: &random) {
        if random.oneIn(3) {
          #expect(heap.first == sorted.first)
          #expect(heap.popFirst() == (sorted.isEmpty ? nil : sorted.removeFirst()))
        } else {
          // A small range produces many duplicates.
          let element = Int.random(in: 0..<50, using: &random)
          heap.insert(element)
          sorted.append(element)
          sorted.sort()
        }
        #expect(heap.count == sorted.count && heap.isEmpty == sorted.isEmpty)
      }
      for element in sorted { #expect(heap.popFirst() == element) }
      #expect(heap.popFirst() == nil)
    }
  }
}
