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
    reads.run(into: &findings)
    ConvergenceChecks(history: self, states: elements.states).run(into: &findings)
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
protocol SetTelling {
  var history: SetHistory { get }
}

extension SetTelling {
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
      Int(number), .reply(), "\(node(number)) has not \(element)")
  }

  /// The name of the client of an operation: `c12`.
  func client(_ number: UInt32) -> String { "c\(history.operations[Int(number)].client)" }

  /// The name of the node of an operation: `n2`.
  func node(_ number: UInt32) -> String { "n\(history.operations[Int(number)].node)" }
}
