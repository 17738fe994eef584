import FastJSON

// The history of a lin-kv run takes 48 bytes per operation. Keys and values are small generated integers;
// any other value that a read returns is interned.

/// The history of a lin-kv run, which the load generator records and the checker reads.
package struct RegisterHistory {
  /// The value of a register that was never written, which a read returns as null.
  package static let unset: RegisterValue = InventedValues.null

  package private(set) var operations = Operations<RegisterDetail>()
  /// How many keys there are: one more than the highest.
  package private(set) var keyCount: UInt32 = 0
  package private(set) var inventedValues = InventedValues()

  package init() {}

  /// Interns a value that the generator did not produce; equal bytes get the same number.
  package mutating func inventedValue(_ value: [UInt8]) -> RegisterValue {
    inventedValues.number(of: value)
  }

  // MARK: Operations, in the order in which they complete or time out

  /// Appends a read; the value of one that was not ok is ignored.
  package mutating func appendRead(_ ended: EndedOperation, key: UInt32, value: RegisterValue) {
    append(ended, .read, RegisterDetail(key: key, first: value, second: 0))
  }

  package mutating func appendWrite(_ ended: EndedOperation, key: UInt32, value: RegisterValue) {
    append(ended, .write, RegisterDetail(key: key, first: value, second: 0))
  }

  package mutating func appendCompareAndSet(
    _ ended: EndedOperation, key: UInt32, from: RegisterValue, to: RegisterValue
  ) {
    append(ended, .compareAndSet, RegisterDetail(key: key, first: from, second: to))
  }

  private mutating func append(
    _ ended: EndedOperation, _ kind: RegisterOperationKind, _ detail: RegisterDetail
  ) {
    keyCount = max(keyCount, detail.key + 1)
    operations.append(ended, kind, detail)
  }

  /// Appends a value as JSON.
  package func append(_ value: RegisterValue, to emitter: inout JSONEmitter) {
    inventedValues.append(value, to: &emitter)
  }
}
