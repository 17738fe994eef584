import FastJSON

// The storage of a transaction history:
//
//     operations   48 bytes each   the common fields, and the range of the transaction's steps
//     steps        12 bytes each   reads and writes; those of the reply if the transaction was ok
//     elements      4 bytes each   the elements that list reads returned

/// The history of a transaction run, which the load generator records and the checker reads.
package struct TransactionHistory {
  /// Null, which a read returns for a key that was never written.
  package static let unset: TransactionValue = InventedValues.null

  package let style: TransactionStyle
  /// The consistency model that the history is checked against.
  package var model: ConsistencyModel
  package private(set) var operations = Operations<TransactionDetail>()
  package private(set) var steps = Chunks<TransactionStep>()
  private(set) var elements = Chunks<TransactionValue>()
  package private(set) var keyNames: [Int64] = []
  /// The number of each key: small names index an array, and the others are in a dictionary.
  ///
  /// Generated keys count up from 0, and every step looks up its key.
  private var smallKeyNumbers: [UInt32] = []
  private var otherKeyNumbers: [Int64: UInt32] = [:]
  package private(set) var inventedValues = InventedValues()

  package init(
    _ style: TransactionStyle, promising model: ConsistencyModel = .strictSerializable
  ) {
    self.style = style
    self.model = model
  }

  package var count: Int { operations.count }

  // MARK: Names

  /// The number of a key, counted in the order in which keys occur.
  package mutating func key(named name: Int64) -> UInt32 {
    if name >= 0, name < smallKeyNumbers.count, smallKeyNumbers[Int(name)] != .max {
      return smallKeyNumbers[Int(name)]
    }
    if let number = otherKeyNumbers[name] { return number }
    let number = UInt32(keyNames.count)
    keyNames.append(name)
    if name >= 0, name <= 2 * keyNames.count + 1000 {
      while smallKeyNumbers.count <= name { smallKeyNumbers.append(.max) }
      smallKeyNumbers[Int(name)] = number
    } else {
      otherKeyNumbers[name] = number
    }
    return number
  }

  /// Interns a value that the generator did not produce; equal bytes get the same number.
  package mutating func inventedValue(_ value: [UInt8]) -> TransactionValue {
    inventedValues.number(of: value)
  }

  // MARK: Appending transactions

  private var openStep = 0

  /// Starts the steps of a transaction: those of its reply if it is ok, otherwise those of its request.
  package mutating func beginSteps() { openStep = steps.count }

  package mutating func appendWrite(key: UInt32, value: TransactionValue) {
    steps.append(TransactionStep(key: key, written: value))
  }

  /// Appends a register read, or a list read that returned null (`unset`).
  ///
  /// The value is ignored if the transaction's outcome is unknown.
  package mutating func appendRead(key: UInt32, value: TransactionValue) {
    steps.append(TransactionStep(key: key, read: value, count: 0))
  }

  package mutating func appendRead(key: UInt32, list: [TransactionValue]) {
    let first = UInt32(elements.count)
    for value in list { elements.append(value) }
    steps.append(TransactionStep(key: key, read: first, count: UInt32(list.count)))
  }

  /// Ends the steps that were begun, and appends their transaction.
  package mutating func appendTransaction(_ ended: EndedOperation, isAltered: Bool = false) {
    operations.append(
      ended, .txn,
      TransactionDetail(
        firstStep: UInt32(openStep), stepCount: UInt32(steps.count - openStep),
        isAltered: isAltered))
    openStep = steps.count
  }

  // MARK: Reading back

  /// Appends the steps of a transaction as JSON in wire format; read results are null in a request,
  /// and unless the transaction was ok.
  package func appendSteps(
    of operation: TransactionOperation, isRequest: Bool = false, to emitter: inout JSONEmitter
  ) {
    emitter.beginArray()
    for index in operation.steps {
      let step = steps[index]
      emitter.beginArray()
      emitter.string(step.isWrite ? (style == .lists ? "append" : "w") : "r")
      emitter.integer(keyNames[Int(step.key)])
      if step.isNull || !step.isWrite && (isRequest || operation.outcome != .ok) {
        emitter.null()
      } else if step.isWrite || style == .registers {
        inventedValues.append(step.value, to: &emitter)
      } else {
        emitter.beginArray()
        for value in elements[step.list] { inventedValues.append(value, to: &emitter) }
        emitter.endArray()
      }
      emitter.endArray()
    }
    emitter.endArray()
  }
}
