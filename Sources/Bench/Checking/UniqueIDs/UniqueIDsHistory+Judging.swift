import Platform

// Each id is looked up in a hash table of all before it: one pass, in the order of completion. The
// table holds numbers of operations, so that an id takes four bytes in it at half its load.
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
    checks.tell(into: &findings)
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
  /// By the first operation that got an id: the others that got it too.
  private(set) var repetitions: [UInt32: [UInt32]] = [:]
  /// The first two operations whose ids have no order.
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

  /// The first byte of a value, the same for all of one type.
  private static func type(_ first: UInt8) -> UInt8 {
    switch first {
    case UInt8(ascii: "f"): UInt8(ascii: "t")
    case UInt8(ascii: "-"), 0x30...0x39: UInt8(ascii: "0")
    default: first
    }
  }

  /// Notes an id's type: null compares with every type, an object not even with other objects.
  private mutating func note(_ type: UInt8, _ number: UInt32) {
    guard incomparable == nil, type != UInt8(ascii: "n") else { return }
    if let firstTyped, firstTyped.type != type || type == UInt8(ascii: "{") {
      incomparable = (firstTyped.number, number)
    }
    firstTyped = firstTyped ?? (type, number)
  }

  // MARK: Telling

  func tell(into findings: inout Findings<UniqueIDsAnomaly>) {
    for first in repetitions.keys.sorted(on: \.self) {
      findings.add(.duplicated, tellDuplicate(first))
    }
    // If no single node gave an id twice, only one cause remains.
    let areOfDifferentNodes = repetitions.allSatisfy { first, others in
      Set(others.map(node) + [node(first)]).count == others.count + 1
    }
    if areOfDifferentNodes {
      findings.note(
        cause:
          "Each node makes ids by itself, from a count, a clock or chance: put its name into them.",
        of: [.duplicated])
    }
    if let incomparable { findings.add(.incomparable, tellIncomparable(incomparable)) }
  }

  private func tellDuplicate(_ first: UInt32) -> Finding {
    let numbers = [first] + repetitions[first, default: []]
    let nodes = Set(numbers.map(node)).sorted(on: \.self)
    let givers =
      nodes.count == 1
      ? "all by n\(nodes[0])" : "by \(nodes.prefix(5).map { "n\($0)" }.joined(separator: ", "))"
    let times = numbers.count == 2 ? "twice" : "\(numbers.count) times"
    return Finding(
      summary: "The id \(name(first)) was given \(times), \(givers).",
      evidence: numbers.prefix(3).enumerated().map { place, number in
        Evidence(
          Int(number), .reply(.member("id")),
          place == 0 ? "given by n\(node(number))" : "given again, by n\(node(number))")
      })
  }

  private func tellIncomparable(_ pair: (UInt32, UInt32)) -> Finding {
    Finding(
      summary: "The ids \(name(pair.0)) and \(name(pair.1)) have no order.",
      evidence: [
        Evidence(Int(pair.0), .reply(.member("id")), "this one"),
        Evidence(Int(pair.1), .reply(.member("id")), "and this one"),
      ])
  }

  private func node(_ number: UInt32) -> UInt32 { UInt32(history.operations[Int(number)].node) }

  private func name(_ number: UInt32) -> String {
    PrintableText.of(history.id(of: history.operations[Int(number)]), byteCountMax: 40)
  }
}
