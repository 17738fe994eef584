import Testing

@testable import MKChecking
@testable import MKExplaining

struct ChunksTests {
  /// Counts around the boundaries of the first chunks, of 16,384 elements each.
  @Test(arguments: [0, 1, 16_383, 16_384, 16_385, 40_000])
  func elementsAreReadBackInOrder(count: Int) {
    var chunks = Chunks<Int>()
    for element in 0..<count { chunks.append(element * 3) }
    #expect(chunks.count == count)
    #expect((0..<count).allSatisfy { chunks[$0] == $0 * 3 })
  }

  @Test func indicesPastTheEndTrap() async {
    await #expect(processExitsWith: .failure) {
      var chunks = Chunks<Int>()
      chunks.append(1)
      print(chunks[1])
    }
  }
}
