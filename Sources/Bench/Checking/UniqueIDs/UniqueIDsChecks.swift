import MKPlatform

// One pass, in completion order, looks up each id in a hash table of the earlier ones. The table holds
// four-byte operation indices and is at most half full.
//
// Sources: `unique-ids` in jepsen.checker; `maelstrom.workload.unique-ids`.

/// One occurrence of a unique-ids anomaly; operations are indices in the history.
package enum UniqueIDsFinding {
  /// These operations, on these nodes, received the same id.
  case duplicate([UInt32], nodes: [UInt32])
  /// The ids of two operations cannot be compared.
  case incomparable(Int, Int)
}

/// Finds equal ids, and ids that cannot be compared.
package struct UniqueIDsChecks {
  private static let none = UInt32.max

  package private(set) var findings: Findings<UniqueIDsAnomaly, UniqueIDsFinding>
  private let history: UniqueIDsHistory
  /// The later operations that received a duplicated id, keyed by the first operation that received it.
  private var repetitions: [UInt32: [UInt32]] = [:]
  private var table: [UInt32]
  private let mask: Int
  /// The first id that is not null.
  private var firstTyped: (type: UInt8, number: Int)?
  private var areComparable: Bool = true

  /// Checks a history.
  ///
  /// - Complexity: O(operations + bytes of their ids).
  package init(_ history: UniqueIDsHistory) {
    self.history = history
    findings = Findings(HistorySummary(history.operations))
    var size: Int = 16
    while size < history.count * 2 { size *= 2 }
    mask = size - 1
    table = Array(repeating: Self.none, count: size)
    var lastType: UInt8 = 0
    for (number, operation) in history.operations.enumerated() where operation.outcome == .ok {
      let type = Self.type(history.firstByteOfID(of: operation))
      if type != lastType || type == UInt8(ascii: "{") { checkType(type, number) }
      lastType = type
      add(operation, UInt32(number))
    }
    for first in repetitions.keys.sorted(on: \.self) {
      let later: [UInt32] = repetitions[first, default: []]
      findings.add(.duplicated, Self.duplicate([first] + later, history))
    }
  }

  private static func duplicate(_ numbers: [UInt32], _ history: UniqueIDsHistory)
    -> UniqueIDsFinding
  {
    let nodes: Set<UInt32> = Set(numbers.map { UInt32(history.operations[Int($0)].node) })
    return .duplicate(numbers, nodes: nodes.sorted(on: \.self))
  }

  private mutating func add(_ operation: UniqueIDsOperation, _ number: UInt32) {
    var slot = history.hashOfID(of: operation) & mask
    while table[slot] != Self.none {
      if history.haveEqualIDs(history.operations[Int(table[slot])], operation) {
        repetitions[table[slot], default: []].append(number)
        return
      }
      slot = (slot + 1) & mask
    }
    table[slot] = number
  }

  /// Maps the first byte of a JSON value to a byte that identifies its type.
  private static func type(_ first: UInt8) -> UInt8 {
    switch first {
    case UInt8(ascii: "f"): UInt8(ascii: "t")
    case UInt8(ascii: "-"), 0x30...0x39: UInt8(ascii: "0")
    default: first
    }
  }

  /// Checks an id's type: null is comparable with every type, and an object not even with another object.
  private mutating func checkType(_ type: UInt8, _ number: Int) {
    guard areComparable, type != UInt8(ascii: "n") else { return }
    if let firstTyped, firstTyped.type != type || type == UInt8(ascii: "{") {
      findings.add(.incomparable, .incomparable(firstTyped.number, number))
      areComparable = false
    }
    firstTyped = firstTyped ?? (type, number)
  }
}

extension UniqueIDsHistory {
  /// Whether every id is a large number as a `Double` would print it, exactly or in shortest form.
  package func areAllIDsRounded() -> Bool {
    func significantDigits(_ number: String) -> [UInt8] {
      let digits: [UInt8] = number.utf8.prefix { $0 | 0x20 != UInt8(ascii: "e") }.filter {
        $0 >= 0x30
      }
      return Array(digits.reversed().drop { $0 == 0x30 })
    }
    return operations.allSatisfy { operation in
      guard operation.outcome == .ok else { return true }
      let text: String = String(decoding: id(of: operation), as: UTF8.self)
      guard let number = Double(text), number.magnitude > 0x1p53 else { return false }
      return UInt64(exactly: number.magnitude).map { String($0)[...] } == text.drop { $0 == "-" }
        || significantDigits(text) == significantDigits(number.description)
    }
  }

  /// Neither a clock nor chance gives two nodes this many equal ids in a row.
  private static var sequenceCountMin: Int { 5 }

  /// Whether the first ids of two nodes are equal, one by one, and change with each request.
  ///
  /// - Complexity: O(operations).
  package func beginAlike(_ node: UInt16, _ otherNode: UInt16) -> Bool {
    func firstOperations(on node: UInt16) -> [UniqueIDsOperation] {
      Array(
        operations.lazy.filter { $0.outcome == .ok && $0.node == node }
          .prefix(Self.sequenceCountMin))
    }
    let first: [UniqueIDsOperation] = firstOperations(on: node)
    return first.count == Self.sequenceCountMin
      && first.elementsEqual(firstOperations(on: otherNode), by: haveEqualIDs)
      && !zip(first, first.dropFirst()).contains(where: haveEqualIDs)
  }

  /// Whether the node of two operations with the same id returned a different one between them.
  ///
  /// - Complexity: O(later - earlier).
  package func hasOtherID(between earlier: Int, and later: Int) -> Bool {
    let first: UniqueIDsOperation = operations[earlier]
    let end: Int64 = operations[later].invoked
    return operations[earlier..<later].contains {
      $0.outcome == .ok && $0.node == first.node && first.completed < $0.invoked
        && $0.completed < end && !haveEqualIDs($0, first)
    }
  }
}
