import Checking
import Explaining
import FastJSON
import MaelstromStore
import Platform

/// The operations of lin-kv: `[0 nil]`, `[0 3]`, `[0 [3 4]]`, each with its key first.
struct StoredRegisters: StoredHistory {
  private static let keyCountMax: UInt32 = 1 << 20

  private(set) var history = RegisterHistory()

  mutating func end(
    _ operation: BegunOperation, _ ended: EndedOperation, value: RawSpan
  ) throws(JSONError) {
    // An operation that was not ok has its arguments only in the request.
    let text = ended.outcome == .ok ? value.copy : operation.value
    var scanner = JSONScanner(text.bytes)
    try scanner.enterArray()
    let key = try scanner.smallNumber(below: Self.keyCountMax)
    try scanner.expectElement()
    switch operation.name {
    case .cas:
      try scanner.enterArray()
      let from = number(try scanner.storedNumber())
      try scanner.expectElement()
      let to = number(try scanner.storedNumber())
      history.appendCompareAndSet(ended, key: key, from: from, to: to)
    case .write:
      history.appendWrite(ended, key: key, value: number(try scanner.storedNumber()))
    default: history.appendRead(ended, key: key, value: number(try scanner.storedNumber()))
    }
  }

  private mutating func number(_ value: StoredNumber) -> RegisterValue {
    switch value {
    case .number(let number): number
    case .null: RegisterHistory.unset
    case .other(let value): history.inventedValue(value)
    }
  }
}
