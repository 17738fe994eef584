import MKChecking
import MKPlatform

extension SetHistory: ExplainedHistory {
  package func judgement(by explainer: Explainer) -> Judgement {
    let (findings, figures): (SetFindings, SetFigures) = check(isCutShort: explainer.isCutShort)
    var judgement: Judgement = explainer.judge(
      findings, { describe($0, findings.summary, explainer.replies) },
      bugs: bugs(findings, explainer.replies))
    judgement.figures = figures.named
    judgement.stableLatencies = figures.stableLatencies
    return judgement
  }

  /// The cause that the first invented value reveals, if it is a number in another form.
  private func bugs(_ findings: SetFindings, _ replies: (any RecordedLines)?) -> [(
    String, [SetAnomaly]
  )] {
    guard case .neverAdded(let read, let index) = findings[.invented]?.examples.first,
      let cause: String = ChangedForm.cause(
        of: entries(of: read, in: replies).dropFirst(index).first)
    else { return [] }
    return [(cause, [.invented, .lost, .nothingStable, .notConverged])]
  }

  private func describe(
    _ finding: SetFinding, _ summary: HistorySummary, _ replies: (any RecordedLines)?
  ) -> Example {
    switch finding {
    case .lost(let absence, let present):
      let (known, read): (Int, Int) = (absence.known, absence.read)
      let how: String = operations[known].kind == .add ? "acknowledged by" : "read on"
      var text: String = "The value \(absence.element) was \(how) \(node(known))"
      if let present, present != known {
        text += " and returned to \(client(present)) by \(node(present))"
      }
      text += ", but a later read by \(client(read)) on \(node(read)) lacks it."
      if present == nil { text += " No read ever returned it." }
      return describe(absence, text, present: present)
    case .notSpread(let absence, let holders):
      let text: String =
        "The last read of \(node(absence.read)) lacks the value \(absence.element), which "
        + "\(holders.listed(node)) \(holders.count == 1 ? "has" : "have")."
      return describe(absence, text, present: holders.first)
    case .late(let element, let known, let absent, let present, let milliseconds):
      return Example(
        summary:
          "The value \(element) was known on \(node(known)); \(milliseconds) ms later a read "
          + "by \(client(absent)) on \(node(absent)) still lacked it.",
        evidence: adding(element, known) + [lacking(element, absent), listing(element, present)])
    case .vanished(let element, let present, let absent):
      return Example(
        summary:
          "\(client(absent)) had read the value \(element) on \(node(present)); its next read "
          + "lacks it.",
        evidence: [listing(element, present), lacking(element, absent)], symptoms: [.vanished])
    case .neverAdded(let read, let index):
      let value: [UInt8]? = entries(of: read, in: replies).dropFirst(index).first
      let text: String = value.map { PrintableText.of($0, byteCountMax: 40) } ?? "a value"
      let form: String? = value.flatMap { ChangedForm.text(of: $0) }
      return Example(
        summary: "\(client(read)) read \(text) on \(node(read)), which had not been "
          + "sent\(form.map { ": it is \($0)" } ?? "").",
        evidence: [Evidence(read, .reply(list, .element(index)), form ?? "this had not been sent")],
        symptoms: value.map { [.ofUnwritten(String(decoding: $0, as: UTF8.self))] } ?? [])
    case .listedTwice(let read, let index):
      return Example(
        summary: "A read by \(client(read)) on \(node(read)) lists a value more than once.",
        evidence: [Evidence(read, .reply(list, .element(index)), "this is in the list already")],
        symptoms: mayBePadded(read, in: replies) ? [.placeholder] : [])
    case .nothingStable:
      let okCount: Int = summary.counts[Int(SetOperationKind.add.rawValue)].ok
      let sent: String = addCount == 1 ? "1 value was" : "\(addCount) values were"
      return Example(
        summary:
          "\(sent) sent and \(okCount) acknowledged, and none is confirmed by the last read.",
        symptoms: [okCount == 0 ? .notStored : .unanswered])
    }
  }

  /// - Parameter present: a read that listed the element, if any did.
  private func describe(_ absence: Absence, _ summary: String, present: Int?) -> Example {
    var evidence: [Evidence] = adding(absence.element, absence.known)
    if let present, present != absence.known { evidence.append(listing(absence.element, present)) }
    var symptoms: Set<Symptom> =
      switch absence.reach {
      case .vanished: [.vanished]
      case .notStored: [.notStored]
      case .notReceived: [.notReceived]
      case .notStoredOrNotReceived: [.notStored, .notReceived]
      }
    let age: Int64 = operations[absence.read].invoked - operations[absence.known].completed
    if symptoms.contains(.notReceived), age < Symptom.convergenceNanoseconds {
      symptoms.insert(.soonAfterWrite)
    }
    return Example(
      summary: summary, evidence: evidence + [lacking(absence.element, absence.read)],
      symptoms: symptoms)
  }

  /// Whether the node of a read may have created its list with a length, and so with zeros.
  ///
  /// The first value of every run is 0, so the first duplicate of any node may be a zero. The node's last read
  /// shows whether other values are repeated as often.
  private func mayBePadded(_ read: Int, in replies: (any RecordedLines)?) -> Bool {
    let last: Int? = operations.indices.last { number in
      let other: Operation<SetDetail> = operations[number]
      return other.kind == .read && other.outcome == .ok && other.node == operations[read].node
    }
    return ![read, last ?? read].contains { Self.rulesOutPadding(entries(of: $0, in: replies)) }
  }

  /// Whether a list cannot have begun with zeros that no client added; one that was not recorded shows nothing.
  private static func rulesOutPadding(_ list: [[UInt8]]) -> Bool {
    guard !list.isEmpty else { return false }
    let zero: [UInt8] = [UInt8(ascii: "0")]
    let leadingCount: Int = list.prefix { $0 == zero }.count
    var counts: [[UInt8]: Int] = [:]
    for entry in list { counts[entry, default: 0] += 1 }
    let zeroCount: Int = counts.removeValue(forKey: zero) ?? 0
    let otherCount: Int = counts.values.max() ?? 0
    return leadingCount == 0 || zeroCount < 2 || otherCount > 1 && otherCount >= leadingCount
  }

  // MARK: Lines

  private var list: JSONStep { .member("\(names.listMember)") }

  /// The entries of a read's list, as JSON; empty if its line was not recorded.
  private func entries(of read: Int, in replies: (any RecordedLines)?) -> [[UInt8]] {
    guard let exchange: Exchange = operations.exchanges(of: operations[read]).first,
      let line: [UInt8] = replies?.line(at: exchange.reply),
      let range: Range<Int> = LineLocation.reply(list).find(in: line)
    else { return [] }
    return ObjectMember.elements(of: line.bytes.extracting(range))
  }

  /// The request that added an element, and the reply that made it known: to that add, or to a read.
  private func adding(_ element: SetElement, _ known: Int) -> [Evidence] {
    let value: LineLocation = .request(.member("\(names.elementMember)"))
    let reply: Evidence =
      operations[known].kind == .add
      ? Evidence(known, .reply(), "\(element) is acknowledged by \(node(known))")
      : listing(element, known)
    return add(of: element).map { [Evidence($0, value, "\(element) is added"), reply] } ?? [reply]
  }

  private func listing(_ element: SetElement, _ read: Int) -> Evidence {
    Evidence(read, .reply(list, .integer(Int64(element))), "\(node(read)) has \(element)")
  }

  private func lacking(_ element: SetElement, _ read: Int) -> Evidence {
    Evidence(read, .reply(), "\(node(read)) lacks \(element)")
  }

  package func name(of kind: SetOperationKind) -> String { names.name(of: kind) }

  package func reconstructLine(_ location: LineLocation, of number: Int) -> String {
    let operation: Operation<SetDetail> = operations[number]
    let name: String = name(of: operation.kind)
    if location.direction == .request {
      return operation.kind == .add ? "\(name) of \(operation.element())" : name
    }
    guard operation.outcome == .ok else { return "error" }
    guard operation.kind == .read else { return "\(name)_ok" }
    let runs: String = list(ofRead: number).runs.listed { run in
      run.count == 1 ? "\(run.lowerBound)" : "\(run.lowerBound)…\(run.upperBound - 1)"
    }
    return "read_ok with [\(runs)]"
  }
}

extension SetFigures {
  /// The figures as text, under Jepsen's names.
  fileprivate var named: [(name: String, value: String)] {
    let counts: [(String, Int)] = [
      ("attempt-count", attemptCount), ("stable-count", stableLatencies.count),
      ("lost-count", lostLatencies.count), ("never-read-count", neverReadCount),
      // Jepsen's checker is meant to count duplicates within a read, but never finds any.
      ("stale-count", staleCount), ("duplicated-count", 0),
    ]
    let latencies: [(String, [Int64])] = [
      ("stable-latencies", stableLatencies), ("lost-latencies", lostLatencies),
    ]
    return counts.map { ($0, String($1)) }
      + latencies.filter { !$1.isEmpty }.map { ($0, Self.quantiles(of: $1)) }
  }

  /// Formats the quantiles that Jepsen reports, chosen as it does: `{0 0, 0.5 12, 0.95 80, 0.99 97, 1 103}`.
  private static func quantiles(of sorted: [Int64]) -> String {
    let pairs: [String] = [("0", 0), ("0.5", 500), ("0.95", 950), ("0.99", 990), ("1", 1000)].map {
      "\($0.0) \(sorted[min(sorted.count - 1, sorted.count * $0.1 / 1000)])"
    }
    return "{\(pairs.joined(separator: ", "))}"
  }
}
