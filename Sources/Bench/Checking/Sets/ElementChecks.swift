import Platform

/// Finds lost and stale elements, and computes the figures that Maelstrom reports.
struct ElementChecks: SetDescribing {
  let history: SetHistory
  let states: ElementStates
  private(set) var figures = SetFigures()
  /// The elements that `run` found to be lost.
  private(set) var lost: ElementSet = ElementSet()

  init(_ history: SetHistory) {
    self.history = history
    states = ElementStates(history)
  }

  mutating func run(into findings: inout SetFindings) {
    figures.attemptCount = history.addCount
    var stale: [(latency: Int64, element: SetElement)] = []
    for element in 0..<history.createdCount {
      switch fate(of: element) {
      case .stable(let latency):
        figures.stableLatencies.append(latency)
        if latency > 0 { stale.append((latency, element)) }
      case .lost(let latency):
        figures.lostLatencies.append(latency)
        lost.reserve(element + 1)
        _ = lost.insert(element)
        findings.add(.lost, describeLost(element))
      case .neverRead: figures.neverReadCount += 1
      }
    }
    let skippedCount: Int = max(Int(history.createdCount) - history.addCount, 0)
    figures.neverReadCount -= min(figures.neverReadCount, skippedCount)
    figures.stableLatencies.sort()
    figures.lostLatencies.sort()
    figures.staleCount = stale.count
    // The worst first, since only a few are reported.
    stale = stale.sorted { -$0.latency }
    for (latency, element) in stale { findings.add(.stale, describeStale(element, latency)) }
    if figures.lostLatencies.isEmpty, figures.stableLatencies.isEmpty {
      findings.add(.nothingStable, describeNothingStable())
    }
  }

  // MARK: The rules

  private enum Fate {
    case stable(latency: Int64)
    case lost(latency: Int64)
    case neverRead
  }

  /// Classifies an element; latencies are in milliseconds from the time at which it became known.
  private func fate(of element: SetElement) -> Fate {
    let known = states.known[Int(element)]
    guard known != ElementStates.none else { return .neverRead }
    let knownTime = history.operations[Int(known)].completed
    let present = invocation(states.lastPresent[Int(element)])
    let absent = invocation(states.lastAbsent[Int(element)])
    if let present, absent.map({ $0 < present }) ?? true {
      return .stable(latency: Self.latency(from: knownTime, until: absent?.time))
    }
    if let absent, knownTime < absent.time, present.map({ $0 < absent }) ?? true {
      return .lost(latency: Self.latency(from: knownTime, until: present?.time))
    }
    return .neverRead
  }

  private func invocation(_ number: UInt32) -> (time: Int64, number: UInt32)? {
    number == ElementStates.none ? nil : (history.operations[Int(number)].invoked, number)
  }

  /// The whole milliseconds from `known` until just after the invocation of a read.
  private static func latency(from known: Int64, until read: Int64?) -> Int64 {
    max((read.map { $0 + 1 } ?? 0) - known, 0) / 1_000_000
  }

  // MARK: Explanations

  private func describeLost(_ element: SetElement) -> Finding {
    let known = states.known[Int(element)]
    let present = states.lastPresent[Int(element)]
    let absent = states.lastAbsent[Int(element)]
    let wasKnown =
      history.operations[Int(known)].kind == .add
      ? "acknowledged by \(node(known))" : "read on \(node(known))"
    var evidence = adding(element) + [knowing(known, element)]
    var summary: String = "The value \(element) was \(wasKnown)"
    if present != ElementStates.none, present != known {
      summary += " and returned to \(client(present)) by \(node(present))"
      evidence.append(finding(present, element))
    }
    summary += ", but a later read by \(client(absent)) on \(node(absent)) lacks it."
    if present == ElementStates.none { summary += " No read ever returned it." }
    return Finding(
      summary: summary, evidence: evidence + [missing(absent, element)],
      symptoms: symptoms(ofMissing: element, in: absent, known: known))
  }

  private func describeStale(_ element: SetElement, _ latency: Int64) -> Finding {
    let known = states.known[Int(element)]
    let absent = states.lastAbsent[Int(element)]
    let summary =
      "The value \(element) was known on \(node(known)); \(latency) ms later a read by "
      + "\(client(absent)) on \(node(absent)) still lacked it."
    return Finding(
      summary: summary,
      evidence: adding(element) + [
        knowing(known, element), missing(absent, element),
        finding(states.lastPresent[Int(element)], element),
      ], symptoms: [node(known) == node(absent) ? .oneNode : .acrossNodes])
  }

  private func describeNothingStable() -> Finding {
    let count: Int = history.operations.count { $0.kind == .add && $0.outcome == .ok }
    let sent: String =
      history.addCount == 1 ? "1 value was" : "\(history.addCount) values were"
    return Finding(
      summary: "\(sent) sent and \(count) acknowledged, and none is confirmed by the last read.",
      evidence: [],
      symptoms: [count == 0 ? .notStored : .unanswered])
  }
}
