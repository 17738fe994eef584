import Testing

@testable import Driving

@Suite struct PerNodeTests {
  /// Counts the values that have not been destroyed.
  private final class Counter {
    var count = 0
  }

  private struct Value: ~Copyable {
    let counter: Counter
    var number: Int

    init(_ number: Int, _ counter: Counter) {
      self.number = number
      self.counter = counter
      counter.count += 1
    }

    deinit { counter.count -= 1 }
  }

  @Test(arguments: [1, 2, 25])
  func valuesAreSeparateAndDestroyedWithTheArray(count: Int) {
    let counter = Counter()
    do {
      var values = PerNode<Value>(capacity: 25)
      for number in 0..<count { values.append(Value(number, counter)) }
      #expect(values.count == count && counter.count == count)
      for node in 0..<count { values[node].number += 100 * node }
      for node in 0..<count { #expect(values[node].number == 101 * node) }
    }
    #expect(counter.count == 0)
  }

  @Test func anIndexOutOfBoundsTraps() async {
    await #expect(processExitsWith: .failure) {
      let values = PerNode<Int>(capacity: 1)
      print(values[0])
    }
    await #expect(processExitsWith: .failure) {
      var values = PerNode<Int>(capacity: 1)
      values.append(1)
      values.append(2)
    }
  }
}
