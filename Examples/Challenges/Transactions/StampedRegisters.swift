import FastJSONCoding
import Maelstrom

/// The unique timestamp of a transaction; the later of two writes wins.
struct Stamp: Comparable, Codable {
  /// The time on a hybrid logical clock; see `StampedRegisters.execute`.
  var time: Int
  /// The index of the node in `node_ids`.
  var nodeIndex: Int

  static func < (left: Stamp, right: Stamp) -> Bool {
    (left.time, left.nodeIndex) < (right.time, right.nodeIndex)
  }

  private enum CodingKeys: String, CodingKey {
    case time
    case nodeIndex = "place"
  }
}

/// A register's value as it is sent between nodes.
struct StampedValue: Codable {
  let key: RawJSON
  let value: RawJSON
  let stamp: Stamp
}

/// Last-write-wins registers, with a log of their changes.
struct StampedRegisters {
  private struct Register {
    var content: StampedValue
    /// The number of the change that last wrote the register.
    var change: Int
  }

  /// The maximum clock skew in microseconds: a thousand years, since some clocks start in 1970.
  private static let leadMax = 1_000 * 366 * 86_400 * 1_000_000

  private var registers: [JSONIdentity: Register] = [:]
  /// The latest changes, in their order.
  ///
  /// An entry is outdated if its register has changed again.
  private var changes: [(number: Int, key: JSONIdentity)] = []
  /// How many transactions and merges have changed anything.
  private(set) var changeCount = 0
  /// The time of the latest transaction that was executed or received.
  private var time = 0

  /// Executes a transaction atomically, and fills in the values that it reads.
  ///
  /// - Parameter now: the wall clock, in microseconds. It only lets the later writer win across a
  ///   partition; a stamp is later than all known ones whatever the clock says.
  /// - Throws: error 12 if the reply would be too large; the registers are then unchanged.
  mutating func execute(_ steps: inout [Step], at now: Int, nodeIndex: Int) throws(RPCError) {
    let keys = steps.map { JSONIdentity($0.key) }
    try steps.requireShortReply(keys) { registers[$0]?.content.value.bytes.count ?? 0 }
    time = max(time + 1, now)
    let stamp = Stamp(time: time, nodeIndex: nodeIndex)
    changeCount += 1
    for (index, key) in keys.enumerated() {
      if steps[index].function == .read {
        steps[index].value = registers[key]?.content.value ?? .null
      } else {
        set(key, to: StampedValue(key: steps[index].key, value: steps[index].value, stamp: stamp))
      }
    }
  }

  /// Merges another node's values atomically.
  ///
  /// - Parameter now: the wall clock, in microseconds.
  /// - Throws: error 12, with nothing changed, if a stamp lies too far ahead; later stamps would
  ///   overflow.
  mutating func merge(_ contents: [StampedValue], at now: Int) throws(RPCError) {
    guard contents.allSatisfy({ $0.stamp.time <= now + Self.leadMax }) else {
      throw RPCError(.malformedRequest, "a timestamp is too far in the future")
    }
    changeCount += 1
    for content in contents {
      time = max(time, content.stamp.time)
      let key = JSONIdentity(content.key)
      if let own = registers[key], content.stamp <= own.content.stamp { continue }
      set(key, to: content)
    }
  }

  /// Returns the current values of the registers that have changed after change `number`.
  ///
  /// - Complexity: O(n) in the later changes.
  func changes(since number: Int) -> [StampedValue] {
    var first = changes.count
    while first > 0, changes[first - 1].number > number { first -= 1 }
    return changes[first...].compactMap { change in
      guard let register = registers[change.key], register.change == change.number else {
        return nil
      }
      return register.content
    }
  }

  private mutating func set(_ key: JSONIdentity, to content: StampedValue) {
    let before = registers.updateValue(Register(content: content, change: changeCount), forKey: key)
    guard before?.change != changeCount else { return }
    changes.append((changeCount, key))
    // Compact the log, so that its size stays proportional to the number of registers.
    if changes.count > 2 * registers.count + 16 {
      changes.removeAll { registers[$0.key]?.change != $0.number }
    }
  }
}
