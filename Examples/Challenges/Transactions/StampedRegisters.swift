import FastJSONCoding
import Maelstrom

/// When a transaction was, and where: no two have the same stamp, and the later one wins.
struct Stamp: Comparable, Codable {
  /// By the clock of all nodes together; see `StampedRegisters.execute`.
  var time: Int
  /// The place of the node in `node_ids`.
  var place: Int

  static func < (left: Stamp, right: Stamp) -> Bool {
    (left.time, left.place) < (right.time, right.place)
  }
}

/// A register as one node tells it to another.
struct StampedValue: Codable {
  let key: RawJSON
  let value: RawJSON
  let stamp: Stamp
}

/// Registers in which the last writer wins, and which of them changed when.
struct StampedRegisters {
  private struct Register {
    var content: StampedValue
    /// The number of the change that made it what it is.
    var change: Int
  }

  /// By how much clocks may differ, in microseconds: a thousand years, as some begin in 1970.
  private static let leadMax = 1_000 * 366 * 86_400 * 1_000_000

  private var registers: [JSONIdentity: Register] = [:]
  /// The latest changes, in their order.
  ///
  /// An entry is outdated if its register has changed again.
  private var changes: [(number: Int, key: JSONIdentity)] = []
  /// How many transactions and merges have changed anything.
  private(set) var changeCount = 0
  /// The time of the last transaction that was executed or heard of.
  private var time = 0

  /// Executes a transaction, all of it at once, and fills in what it reads.
  ///
  /// - Parameter now: the wall clock, in microseconds. It only lets the later writer win across a
  ///   partition; a stamp is later than all known ones whatever the clock says.
  /// - Throws: error 12 if more is read than an answer holds; then nothing has changed.
  mutating func execute(_ steps: inout [Step], at now: Int, place: Int) throws(RPCError) {
    let keys = steps.map { JSONIdentity($0.key) }
    try steps.requireShortAnswer(keys) { registers[$0]?.content.value.bytes.count ?? 0 }
    time = max(time + 1, now)
    let stamp = Stamp(time: time, place: place)
    changeCount += 1
    for (index, key) in keys.enumerated() {
      if steps[index].function == .read {
        steps[index].value = registers[key]?.content.value ?? .null
      } else {
        set(key, to: StampedValue(key: steps[index].key, value: steps[index].value, stamp: stamp))
      }
    }
  }

  /// Takes over what another node has, all of it at once.
  ///
  /// - Parameter now: the wall clock, in microseconds.
  /// - Throws: error 12, with nothing changed, if a stamp lies too far ahead; later stamps would
  ///   overflow.
  mutating func merge(_ contents: [StampedValue], at now: Int) throws(RPCError) {
    guard contents.allSatisfy({ $0.stamp.time <= now + Self.leadMax }) else {
      throw RPCError(.malformedRequest, "a stamp is of a time that no clock shows")
    }
    changeCount += 1
    for content in contents {
      time = max(time, content.stamp.time)
      let key = JSONIdentity(content.key)
      if let own = registers[key], content.stamp <= own.content.stamp { continue }
      set(key, to: content)
    }
  }

  /// What has changed since a change, as it is now.
  ///
  /// - Complexity: O(n) in the changes since.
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
    // There are never many more changes than registers, however long the node runs.
    if changes.count > 2 * registers.count + 16 {
      changes.removeAll { registers[$0.key]?.change != $0.number }
    }
  }
}
