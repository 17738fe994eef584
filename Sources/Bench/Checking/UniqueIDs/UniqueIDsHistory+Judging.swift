import Platform

// One pass, in completion order, looks up each id in a hash table of the earlier ones. The table holds
// four-byte operation indices and is at most half full.
//
// Sources: `unique-ids` in jepsen.checker; `maelstrom.workload.unique-ids`.

extension UniqueIDsHistory {
  /// Judges a run of the unique-ids workload as Maelstrom's checker does.
  ///
  /// - Complexity: O(operations + bytes of their ids).
  package func judge(
    requests: (any RecordedLines)? = nil, replies: (any RecordedLines)? = nil,
    isCutShort: Bool = false
  ) -> Judgement {
    var checks = UniqueIDsChecks(self)
    checks.run()
    var findings = Findings<UniqueIDsAnomaly>()
    checks.describe(into: &findings)
    var judgement = findings.judgement(
      on: self, requests: requests, replies: replies, isCutShort: isCutShort)
    let counts = operations.countsByKind()[Int(UniqueIDsOperationKind.generate.rawValue)]
    judgement.figures = [
      ("attempted-count", String(counts.count)), ("acknowledged-count", String(counts.ok)),
      ("duplicated-count", String(checks.repetitions.count)),
    ]
    return judgement
  }
}

/// Finds equal ids, and ids that cannot be compared.
struct UniqueIDsChecks {
  private static let none = UInt32.max

  let history: UniqueIDsHistory
  /// The later operations that received a duplicated id, keyed by the first operation that received it.
  private(set) var repetitions: [UInt32: [UInt32]] = [:]
  /// The first two operations whose ids cannot be compared.
  private(set) var incomparable: (UInt32, UInt32)?
  private var table: [UInt32]
  private let mask: Int
  /// The first id that is not null.
  private var firstTyped: (type: UInt8, number: UInt32)?

  init(_ history: UniqueIDsHistory) {
    self.history = history
    var size = 16
    while size < history.count * 2 { size *= 2 }
    mask = size - 1
    table = Array(repeating: Self.none, count: size)
  }

  mutating func run() {
    var lastType: UInt8 = 0
    for (number, operation) in history.operations.enumerated() where operation.outcome == .ok {
      let type = Self.type(history.firstByteOfID(of: operation))
      if type != lastType || type == UInt8(ascii: "{") { note(type, UInt32(number)) }
      lastType = type
      add(operation, UInt32(number))
    }
  }

  private mutating func add(_ operation: UniqueIDsOperation, _ number: UInt32) {
    var place = history.hashOfID(of: operation) & mask
    while table[place] != Self.none {
      if history.haveEqualIDs(history.operations[Int(table[place])], operation) {
        repetitions[table[place], default: []].append(number)
        return
      }
      place = (place + 1) & mask
    }
    table[place] = number
  }

  /// Maps the first byte of a JSON value to a byte that identifies its type.
  private static func type(_ first: UInt8) -> UInt8 {
    switch first {
    case UInt8(ascii: "f"): UInt8(ascii: "t")
    case UInt8(ascii: "-"), 0x30...0x39: UInt8(ascii: "0")
    default: first
    }
  }

  /// Records an id's type: null is comparable with every type, and an object not even with another object.
  private mutating func note(_ type: UInt8, _ number: UInt32) {
    guard incomparable == nil, type != UInt8(ascii: "n") else { return }
    if let firstTyped, firstTyped.type != type || type == UInt8(ascii: "{") {
      incomparable = (firstTyped.number, number)
    }
    firstTyped = firstTyped ?? (type, number)
  }

  // MARK: Explanations

  func describe(into findings: inout Findings<UniqueIDsAnomaly>) {
    for first in repetitions.keys.sorted(on: \.self) {
      findings.add(.duplicated, describeDuplicate(first))
    }
    if !repetitions.isEmpty, areAllRounded() {
      findings.note(
        cause:
          "Every id is a number above 2^53 that a 64-bit float can hold, so the ids probably went "
          + "through a float and lost their low bits. Go's Reply and JavaScript do that. Send each "
          + "id as a string.", of: [.duplicated])
    }
    if let incomparable { findings.add(.incomparable, describeIncomparable(incomparable)) }
  }

  /// Whether every id is a large number as a `Double` would print it, exactly or in shortest form.
  private func areAllRounded() -> Bool {
    func significantDigits(_ number: String) -> [UInt8] {
      let digits: [UInt8] = number.utf8.prefix { $0 | 0x20 != UInt8(ascii: "e") }.filter {
        $0 >= 0x30
      }
      return Array(digits.reversed().drop { $0 == 0x30 })
    }
    return history.operations.allSatisfy { operation in
      guard operation.outcome == .ok else { return true }
      let text: String = String(decoding: history.id(of: operation), as: UTF8.self)
      guard let number = Double(text), number.magnitude > 0x1p53 else { return false }
      return UInt64(exactly: number.magnitude).map { String($0)[...] } == text.drop { $0 == "-" }
        || significantDigits(text) == significantDigits(number.description)
    }
  }

  private func describeDuplicate(_ first: UInt32) -> Finding {
    let numbers: [UInt32] = [first] + repetitions[first, default: []]
    let nodes: [UInt32] = Set(numbers.map(node)).sorted(on: \.self)
    let names: String = nodes.prefix(5).map { "n\($0)" }.joined(separator: ", ")
    let others: String = nodes.count > 5 ? " and \(nodes.count - 5) more" : ""
    let times: String = numbers.count == 2 ? "twice" : "\(numbers.count) times"
    let shown: [UInt32] = Array(numbers.prefix(3))
    return Finding(
      summary: "The id \(name(first)) was returned \(times), by \(names)\(others).",
      evidence: shown.map { number in
        Evidence(
          Int(number), .reply(.member("id")),
          "returned \(number == first ? "" : "again ")by n\(node(number))")
      }, symptoms: symptoms(ofRepeating: shown))
  }

  /// How the operations that got one id relate to each other.
  ///
  /// - Complexity: O(operations).
  private func symptoms(ofRepeating numbers: [UInt32]) -> Set<Symptom> {
    var symptoms: Set<Symptom> = []
    for (index, number) in numbers.enumerated().dropFirst() {
      guard let earlier: UInt32 = numbers[..<index].last(where: { node($0) == node(number) }) else {
        symptoms.insert(.acrossNodes)
        continue
      }
      let first: UniqueIDsOperation = history.operations[Int(earlier)]
      let second: UniqueIDsOperation = history.operations[Int(number)]
      let hasChanged: Bool = history.operations[Int(earlier)..<Int(number)].contains {
        $0.outcome == .ok && $0.node == first.node && first.completed < $0.invoked
          && $0.completed < second.invoked && !history.haveEqualIDs($0, first)
      }
      symptoms.formUnion([
        .oneNode, first.overlaps(second) ? .concurrent : .sequential,
        hasChanged ? .stale : .repeated,
      ])
    }
    return symptoms
  }

  private func describeIncomparable(_ pair: (UInt32, UInt32)) -> Finding {
    let areObjects: Bool = [pair.0, pair.1].allSatisfy {
      history.firstByteOfID(of: history.operations[Int($0)]) == UInt8(ascii: "{")
    }
    return Finding(
      summary: "The ids \(name(pair.0)) and \(name(pair.1)) cannot be compared.",
      evidence: [
        Evidence(Int(pair.0), .reply(.member("id")), "this one"),
        Evidence(Int(pair.1), .reply(.member("id")), "and this one"),
      ], symptoms: [areObjects ? .malformed : .misplaced])
  }

  private func node(_ number: UInt32) -> UInt32 { UInt32(history.operations[Int(number)].node) }

  private func name(_ number: UInt32) -> String {
    PrintableText.of(history.id(of: history.operations[Int(number)]), byteCountMax: 40)
  }
}
