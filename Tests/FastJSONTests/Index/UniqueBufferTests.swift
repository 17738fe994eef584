import TestSupport
import Testing

@testable import FastJSON

/// A buffer behaves like an array, and destroys each element exactly once.
@Suite struct UniqueBufferTests {
  @Test(arguments: [0, 1, 2, 7])
  func aBufferAgreesWithAnArrayWhileItGrowsAndShrinks(capacity: Int) {
    var random = SeededGenerator("aBufferAgreesWithAnArrayWhileItGrowsAndShrinks \(capacity)")
    var buffer = UniqueBuffer<Int>(capacity: capacity)
    var array: [Int] = []
    for number in 0..<500 {
      switch Int.random(in: 0..<20, using: &random) {
      case 0:
        buffer.removeAll(capacityMax: 32)
        array.removeAll()
        #expect(buffer.capacity <= 32)
      case 1:
        let count = Int.random(in: 0...array.count + 1, using: &random)
        buffer.truncate(to: count)
        array = Array(array.prefix(count))
      case 2:
        buffer.append(repeating: number, count: number % 50)
        array += Array(repeating: number, count: number % 50)
      case 3:
        let room = buffer.capacity - buffer.count
        buffer.append { while !$0.isFull { $0.append(number) } }
        array += Array(repeating: number, count: room)
      default:
        buffer.append(number)
        array.append(number)
      }
      #expect((0..<buffer.count).map { buffer[$0] } == array)
      #expect(buffer.span.indices.map { buffer.span[$0] } == array)
    }
  }

  @Test(arguments: [1, 5, 100])
  func aLimitedBufferNeverGrowsBeyondItsLimit(capacityMax: Int) {
    var buffer = UniqueBuffer<Int>(capacity: 1)
    while buffer.append(buffer.count, capacityMax: capacityMax) {}
    #expect(buffer.count == capacityMax && buffer.capacity == capacityMax)
  }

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

  @Test(arguments: [1, 2, 100])
  func noncopyableValuesAreSeparateAndDestroyedWithTheBuffer(count: Int) {
    let counter = Counter()
    do {
      var values = UniqueBuffer<Value>(capacity: 2)
      for number in 0...count { values.append(Value(number, counter)) }
      values.truncate(to: count)
      #expect(values.count == count && counter.count == count)
      for index in 0..<count { values[index].number += 100 * index }
      for index in 0..<count { #expect(values[index].number == 101 * index) }
    }
    #expect(counter.count == 0)
  }

  @Test func indicesAndCountsAreChecked() async {
    await #expect(processExitsWith: .failure) { _ = UniqueBuffer<Int>(capacity: -1) }
    await #expect(processExitsWith: .failure) { print(UniqueBuffer<Int>(capacity: 4)[0]) }
    await #expect(processExitsWith: .failure) { print(UniqueBuffer<Int>(capacity: 4)[-1]) }
    await #expect(processExitsWith: .failure) {
      var buffer = UniqueBuffer<Int>(capacity: 4)
      buffer.truncate(to: -1)
    }
  }
}
