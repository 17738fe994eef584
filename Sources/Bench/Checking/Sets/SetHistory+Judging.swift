// Jepsen's set-full, whose words these are, and what it lets pass.
//
//     SetHistory ─▶ ElementStates ─▶ ElementChecks ─┐
//          ├──────▶ ClientReadChecks ───────────────┼─▶ Findings ─▶ Explainer ─▶ Judgement
//          └──────▶ ConvergenceChecks ──────────────┘
//
// An element is
// - *stable* if some read found it, and the one that began last of those that missed it began before
//   the one that began last of those that found it;
// - *lost* if it was known, and the last read that missed it began after that, and after the last that
//   found it;
// - *never read* otherwise.
// The run is invalid if an element is lost, else unknown if none is stable, else valid. A value that
// was never added and is read is not looked at; nor are duplicates, which the checker means to find
// and does not (it compares `(< count 1)`).
//
// Sources: `set-full` in jepsen.checker; `maelstrom.workload.broadcast`, `maelstrom.workload.g-set`.

extension SetHistory {
  /// Judges a run about a growing set as Maelstrom's checker does, and beyond it.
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

/// The words and the evidence that the checks have in common.
protocol SetDescribing {
  var history: SetHistory { get }
}

extension SetDescribing {
  /// The request that added an element, if the history has it.
  ///
  /// - Complexity: O(operations).
  func adding(_ element: SetElement) -> [Evidence] {
    let add = history.operations.lastIndex { $0.kind == .add && $0.element() == element }
    let place = LinePlace.request(.member("\(history.words.elementMember)"))
    return add.map { [Evidence($0, place, "\(element) is added")] } ?? []
  }

  /// What made an element known: the reply to its add, or a read that listed it.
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

  /// What became of an element that a read lacks, although it had been known since `known`.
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
      // Without a later read of the node that took the value, either may be true.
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
