import Checking
import Explaining
import FastJSON
import MaelstromStore
import Platform

/// The operations of g-counter and pn-counter: deltas, and sums.
struct StoredSums: StoredHistory {
  private(set) var history = CounterHistory()

  mutating func end(
    _ operation: BegunOperation, _ ended: EndedOperation, value: RawSpan
  ) throws(JSONError) {
    if operation.name == .add {
      let delta = try Self.integer(operation.value.bytes)
      guard delta.magnitude < 1000 else { throw JSONError(.numberOutOfRange, at: 0) }
      history.appendAdd(ended, delta: delta)
    } else {
      let sum = ended.outcome == .ok ? try Self.integer(value) : 0
      history.appendRead(ended, value: sum, isFinal: operation.isFinal)
    }
  }

  private static func integer(_ value: RawSpan) throws(JSONError) -> Int64 {
    var scanner = JSONScanner(value)
    return try scanner.integer()
  }
}
