import Testing

@testable import LogStore

/// An array owns its elements: each survives every growth and is destroyed exactly once.
@Suite struct OwnedArrayTests {
  final class Counter {
    var destroyedCount = 0
  }

  struct Element: ~Copyable {
    let value: Int
    let counter: Counter
    deinit { counter.destroyedCount += 1 }
  }

  @Test(arguments: [0, 1, 4, 5, 100])
  func elementsSurviveGrowthAndAreDestroyedOnce(count: Int) {
    let counter = Counter()
    do {
      var array = OwnedArray<Element>()
      for value in 0..<count { array.append(Element(value: value, counter: counter)) }
      #expect(array.count == count)
      for index in 0..<count { #expect(array[index].value == index) }
      #expect(counter.destroyedCount == 0)
    }
    #expect(counter.destroyedCount == count)
  }

  @Test func anArrayDoesNotReallocateWithinItsCapacity() {
    var array = OwnedArray<Int>(capacity: 10)
    let byteCount = array.byteCount
    for value in 0..<10 { array.append(value) }
    #expect(array.byteCount == byteCount)
    array.append(10)
    #expect(array.capacity == 20)
  }

  @Test func anIndexOutOfRangeTraps() async {
    await #expect(processExitsWith: .failure) {
      var array = OwnedArray<Int>()
      array.append(1)
      _ = array[1]
    }
    await #expect(processExitsWith: .failure) { _ = OwnedArray<Int>()[0] }
    await #expect(processExitsWith: .failure) {
      var array = OwnedArray<Int>(capacity: 4)
      array[-1] = 0
    }
  }
}
