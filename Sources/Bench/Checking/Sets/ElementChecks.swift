import MKPlatform

/// Finds lost and stale elements, and computes the figures that Maelstrom reports.
struct ElementChecks {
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
        findings.add(.lost, loss(of: element))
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
    for (latency, element) in stale { findings.add(.stale, delay(of: element, latency)) }
    if figures.lostLatencies.isEmpty, figures.stableLatencies.isEmpty {
      findings.add(.nothingStable, .nothingStable)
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

  /// The milliseconds, rounded down, from `known` until just after the invocation of a read.
  private static func latency(from known: Int64, until read: Int64?) -> Int64 {
    max((read.map { $0 + 1 } ?? 0) - known, 0) / 1_000_000
  }

  // MARK: Findings

  private func loss(of element: SetElement) -> SetFinding {
    let (known, absent): (UInt32, UInt32) = (
      states.known[Int(element)], states.lastAbsent[Int(element)]
    )
    let present: UInt32 = states.lastPresent[Int(element)]
    return .lost(
      Absence(of: element, known: known, in: absent, history),
      lastPresent: present == ElementStates.none ? nil : Int(present))
  }

  private func delay(of element: SetElement, _ latency: Int64) -> SetFinding {
    .late(
      element, known: Int(states.known[Int(element)]), absent: Int(states.lastAbsent[Int(element)]),
      present: Int(states.lastPresent[Int(element)]), milliseconds: latency)
  }
}
