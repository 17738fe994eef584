// The checks of Jepsen's set-full, in its terms, plus checks for anomalies that it accepts.
//
//     SetHistory ─▶ ElementStates ─▶ ElementChecks ─┐
//          ├──────▶ ClientReadChecks ───────────────┼─▶ Findings ─▶ Explainer ─▶ Judgement
//          └──────▶ ConvergenceChecks ──────────────┘
//
// An element is
// - *stable* if some read found it, and the last-invoked read that missed it began before the last-invoked
//   read that found it;
// - *lost* if it was known, and the last read that missed it began after it became known and after the last
//   read that found it;
// - *never read* otherwise.
// The run is invalid if an element is lost, otherwise unknown if none is stable, and otherwise valid.
// Jepsen ignores values that are read but were never added. It also misses duplicates, although it is meant
// to find them (it tests `(< count 1)`).
//
// Sources: `set-full` in jepsen.checker; `maelstrom.workload.broadcast`, `maelstrom.workload.g-set`.

extension SetHistory {
  /// Judges a run of a grow-only set workload with Maelstrom's checks and stricter ones.
  package func judge(
    requests: (any RecordedLines)? = nil, replies: (any RecordedLines)? = nil,
    isCutShort: Bool = false
  ) -> Judgement {
    var findings = SetFindings()
    var elements = ElementChecks(self)
    elements.run(into: &findings)
    let reads = ClientReadChecks(history: self, replies: replies)
    // A run that was cut short does not report `lost`, so nothing can follow from it.
    reads.run(into: &findings, lost: isCutShort ? ElementSet() : elements.lost)
    ConvergenceChecks(history: self, states: elements.states, lost: elements.lost)
      .run(into: &findings)
    reads.noteCause(in: &findings)
    var judgement = findings.judgement(
      on: self, requests: requests, replies: replies, isCutShort: isCutShort)
    judgement.figures = elements.figures.named
    judgement.stableLatencies = elements.figures.stableLatencies
    return judgement
  }
}

typealias SetFindings = Findings<SetAnomaly>

/// The descriptions and evidence that the set checks share.
protocol SetDescribing {
  var history: SetHistory { get }
}

extension SetDescribing {
  /// The request that added an element, if the history has it.
  ///
  /// - Complexity: O(operations).
  func adding(_ element: SetElement) -> [Evidence] {
    let add = history.operations.lastIndex { $0.kind == .add && $0.element() == element }
    let place = LineLocation.request(.member("\(history.words.elementMember)"))
    return add.map { [Evidence($0, place, "\(element) is added")] } ?? []
  }

  /// The evidence that an element is known: the reply to its add, or a read that listed it.
  func knowing(_ number: UInt32, _ element: SetElement) -> Evidence {
    let operation = history.operations[Int(number)]
    return operation.kind == .add
      ? Evidence(Int(number), .reply(), "\(element) is acknowledged by n\(operation.node)")
      : finding(number, element)
  }

  /// An element in the list of a read.
  func finding(_ number: UInt32, _ element: SetElement) -> Evidence {
    Evidence(
      Int(number), .reply(.member("\(history.words.listMember)"), .integer(Int64(element))),
      "\(node(number)) has \(element)")
  }

  /// The list of a read that lacks an element.
  func missing(_ number: UInt32, _ element: SetElement) -> Evidence {
    Evidence(
      Int(number), .reply(), "\(node(number)) lacks \(element)")
  }

  /// The symptoms of an element that a read lacks, although it was known since operation `known`.
  ///
  /// - Complexity: O(operations + changes).
  func symptoms(ofMissing element: SetElement, in number: UInt32, known: UInt32) -> Set<Symptom> {
    let read: Operation<SetDetail> = history.operations[Int(number)]
    let since: Int64 = history.operations[Int(known)].completed
    var origin: UInt16?
    // For each node that ever listed the element, whether its last read does.
    var holds: [UInt16: Bool] = [:]
    var readSince: Set<UInt16> = []
    for operation in history.operations {
      if operation.kind == .add, operation.element() == element { origin = operation.node }
      guard operation.kind == .read, operation.outcome == .ok else { continue }
      if operation.invoked > since { readSince.insert(operation.node) }
      for change in history.changes[operation.changes()] where change.elements.contains(element) {
        holds[operation.node] = !change.hasVanished
      }
    }
    if holds[read.node] != nil || !holds.isEmpty && !holds.values.contains(true) {
      return [.vanished]
    }
    if origin == read.node { return [.notStored] }
    var symptoms: Set<Symptom> = [.notReceived]
    if holds.isEmpty {
      // Without a later read of the node that received the add, either symptom may apply.
      guard let origin, !readSince.contains(origin) else { return [.notStored] }
      symptoms.insert(.notStored)
    }
    if read.invoked - since < Symptom.convergenceNanoseconds { symptoms.insert(.soonAfterWrite) }
    return symptoms
  }

  /// The name of the client of an operation: `c12`.
  func client(_ number: UInt32) -> String { "c\(history.operations[Int(number)].client)" }

  /// The name of the node of an operation: `n2`.
  func node(_ number: UInt32) -> String { "n\(history.operations[Int(number)].node)" }
}
