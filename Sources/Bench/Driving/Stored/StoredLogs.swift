import Checking
import Explaining
import FastJSON
import MaelstromStore
import Platform

/// The operations of the kafka workload: `[[:send "9" [0 1]]]`, `[[:poll {"9" [[0 1] [1 2]]}]]`, `["9" "8"]`.
struct StoredLogs: StoredHistory {
  private(set) var history = KafkaHistory()
  /// How many values have been sent to each key: they count up from 1.
  private var sentCounts: [UInt32] = []

  private struct Send {
    let key: String
    let value: ValueNumber
    let offset: Int64
  }

  mutating func begin(_ operation: BegunOperation) throws(JSONError) {
    guard operation.name == .send else { return }
    let key = Int(history.key(named: try Self.send(operation.value.bytes, isOK: false).key))
    while sentCounts.count <= key { sentCounts.append(0) }
    sentCounts[key] += 1
  }

  mutating func end(
    _ operation: BegunOperation, _ ended: EndedOperation, value: RawSpan
  ) throws(JSONError) {
    switch operation.name {
    case .send: try endSend(operation, ended, value)
    case .poll:
      let polled = ended.outcome == .ok ? try readPolled(value) : PolledRecords.none
      history.appendPoll(ended, polled: polled, replied: operation.repliedAt ?? ended.completed)
    case .assign: try endAssign(operation, ended)
    default: history.appendCrash(client: ended.client, node: ended.node, at: ended.completed)
    }
  }

  // MARK: Sends

  private mutating func endSend(
    _ operation: BegunOperation, _ ended: EndedOperation, _ value: RawSpan
  ) throws(JSONError) {
    let asked = try Self.send(operation.value.bytes, isOK: false)
    let key = history.key(named: asked.key)
    guard asked.value > 0, Int(key) < sentCounts.count, asked.value <= sentCounts[Int(key)] else {
      throw JSONError(.numberOutOfRange, at: 0)
    }
    let offset = ended.outcome == .ok ? try Self.send(value, isOK: true).offset : 0
    history.appendSend(ended, key: key, value: asked.value, offset: offset)
  }

  /// Reads `[["send","9",1]]`, or `[["send","9",[0,1]]]` if the send was ok.
  private static func send(_ value: RawSpan, isOK: Bool) throws(JSONError) -> Send {
    var scanner = JSONScanner(value)
    try scanner.enterArray()
    try scanner.enterArray()
    try scanner.skipValue()
    try scanner.expectElement()
    let key = scanner.text(of: try scanner.string())
    try scanner.expectElement()
    var offset: Int64 = 0
    if isOK {
      try scanner.enterArray()
      offset = try scanner.integer()
      try scanner.expectElement()
    }
    return Send(key: key, value: try scanner.smallNumber(below: 1 << 30), offset: offset)
  }

  // MARK: Polls

  /// Reads `[["poll",{"9":[[0,1],[1,2]]}]]`.
  private mutating func readPolled(_ value: RawSpan) throws(JSONError) -> PolledRecords {
    var scanner = JSONScanner(value)
    history.beginPolled()
    try scanner.enterArray()
    try scanner.enterArray()
    try scanner.skipValue()
    try scanner.expectElement()
    if try scanner.peek() == .null { return history.endPolled() }
    try scanner.beginObject()
    var records: [ShownRecord] = []
    while let name = try scanner.nextName() {
      let key = history.key(named: scanner.text(of: name))
      records.removeAll(keepingCapacity: true)
      try scanner.beginArray()
      while try scanner.nextElement() {
        try scanner.enterArray()
        let offset: Int64 = try scanner.integer()
        try scanner.expectElement()
        records.append(ShownRecord(offset: offset, value: number(try scanner.storedNumber())))
        while try scanner.nextElement() { try scanner.skipValue() }
      }
      if records.isEmpty {
        history.appendPolledNothing(key: key)
      } else {
        history.appendPolled(key: key, records)
      }
    }
    return history.endPolled()
  }

  private mutating func number(_ value: StoredNumber) -> ValueNumber {
    switch value {
    case .number(let number): number
    case .null: history.inventedValue(Array("null".utf8))
    case .other(let value): history.inventedValue(value)
    }
  }

  // MARK: Assigns

  private mutating func endAssign(
    _ operation: BegunOperation, _ ended: EndedOperation
  ) throws(JSONError) {
    var scanner = JSONScanner(operation.value.bytes)
    var keys: [KeyNumber] = []
    try scanner.beginArray()
    while try scanner.nextElement() {
      // The final assigns of some runs have integer keys.
      let isString: Bool = try scanner.peek() == .string
      let name: String =
        isString ? scanner.text(of: try scanner.string()) : String(try scanner.integer() as Int64)
      keys.append(history.key(named: name))
    }
    history.appendAssign(ended, keys: history.keySet(keys))
  }
}
