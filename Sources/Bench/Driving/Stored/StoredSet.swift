import Checking
import Explaining
import FastJSON
import MaelstromStore
import Platform

/// The operations of broadcast and of g-set: elements that count up from 0, and lists of them.
struct StoredSet: StoredHistory {
  /// The limit on consecutive elements that are missing because their lines cannot be read.
  private static var gapCountMax: UInt32 { 1000 }

  private(set) var history: SetHistory
  private var list: [Int64] = []

  init(_ words: SetWords) {
    history = SetHistory(words)
  }

  mutating func begin(_ operation: BegunOperation) throws(JSONError) {
    guard operation.name != .read else { return }
    let element = try Self.element(operation)
    guard element < history.createdCount + Self.gapCountMax else {
      throw JSONError(.numberOutOfRange, at: 0)
    }
    while history.createdCount <= element { _ = history.makeElement() }
  }

  private static func element(_ operation: BegunOperation) throws(JSONError) -> SetElement {
    var scanner = JSONScanner(operation.value.bytes)
    return try scanner.smallNumber(below: 1 << 30)
  }

  mutating func end(
    _ operation: BegunOperation, _ ended: EndedOperation, value: RawSpan
  ) throws(JSONError) {
    guard operation.name == .read else {
      return history.appendAdd(ended, element: try Self.element(operation))
    }
    if ended.outcome == .ok {
      try readList(value)
      history.take(list)
    }
    history.appendRead(ended)
  }

  private mutating func readList(_ value: RawSpan) throws(JSONError) {
    list.removeAll(keepingCapacity: true)
    var scanner = JSONScanner(value)
    if try scanner.peek() == .null { return }
    try scanner.beginArray()
    while try scanner.nextElement() {
      let mark = scanner.mark
      do throws(JSONError) {
        list.append(try scanner.integer())
      } catch {
        // A value that is not a 64-bit integer is not an element.
        scanner.move(to: mark)
        try scanner.skipValue()
        list.append(-1)
      }
    }
  }
}
