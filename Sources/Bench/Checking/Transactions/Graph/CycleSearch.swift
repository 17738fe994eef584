import Platform

// Dependency cycles are named as in Elle, by their edges: only ww (G0), ww and wr (G1c), exactly one rw
// (G-single), several rw of which no two are adjacent (G-nonadjacent), or any rw (G2-item). Each also has a
// real-time variant, if the model includes real-time order.
//
// One pass over all dependencies decides whether there is any cycle; usually there is none. Otherwise the
// search is repeated with the dependencies of each anomaly, and reports one short cycle for each component.
// Real-time cycles are reported only for components that had no other cycle.

/// Finds and explains dependency cycles.
struct CycleSearch: TransactionDescribing {
  /// The search in a component visits this many nodes, and some more for each member.
  private static let visitCountMin = 10_000
  private static let visitsPerMember = 4
  /// A faulty run can be one large component, in which a short cycle is found quickly or not at all.
  private static let visitCountMax = 400_000
  /// The search stops after this many cycles, and reports the shortest.
  private static let cycleCountMax = 32

  /// An explanation shows at most this many dependencies of a cycle.
  private static let shownCountMax: Int = 6

  let history: TransactionHistory
  let writers: WriterTable
  private let source: any DependencySource
  /// The dependencies that can be part of a cycle; `nil` if there are none.
  private let graph: TransactionGraph?
  /// Whether no transaction depends on another.
  let isEmpty: Bool

  init(_ source: some DependencySource) {
    history = source.history
    writers = source.writers
    self.source = source
    let stretches = BackwardStretches(source)
    isEmpty = !stretches.hasDependencies
    graph = stretches.isEmpty ? nil : TransactionGraph(source, within: stretches)
  }

  func run(into findings: inout TransactionFindings) {
    let all: DependencyKinds = [.writeWrite, .writeRead, .readWrite, .realtime]
    guard let graph, !graph.components(all).isEmpty else { return }
    var ways = WaySearch(graph)
    var isTold = [Bool](repeating: false, count: source.nodeCount)
    var kept: [(kind: TransactionAnomaly, cycle: [Dependency])] = []
    let levels: [(TransactionAnomaly, DependencyKinds, DependencyKinds)] = [
      (.dirtyWrite, [.writeWrite], .writeWrite),
      (.circularInformation, [.writeWrite, .writeRead], .writeRead),
      (.readSkew, [.writeWrite, .writeRead, .readWrite], .readWrite),
      (.realtimeDirtyWrite, [.writeWrite, .realtime], .writeWrite),
      (.realtimeCircularInformation, [.writeWrite, .writeRead, .realtime], .writeRead),
      (.realtimeReadSkew, all, .readWrite),
    ]
    for (kind, allowed, needed) in levels {
      let isOfTime = allowed.contains(.realtime)
      for members in graph.components(allowed) {
        if isOfTime, members.contains(where: { isTold[Int($0)] }) { continue }
        ways.enter(members)
        guard let (kind, cycle) = cycle(kind, allowed, needed, &ways) else { continue }
        for member in members { isTold[Int(member)] = true }
        let edges: [Dependency] = withoutTimes(cycle)
        if findings.countCycle(kind, through: edges.map { Int($0.from) }) {
          kept.append((kind, edges))
        }
      }
    }
    let reasons = reasons(of: kept.flatMap(\.cycle))
    for (kind, cycle) in kept { findings.all.keep(kind, describe(cycle, reasons)) }
  }

  /// A cycle that includes a dependency of the `needed` kind, and its anomaly.
  private func cycle(
    _ kind: TransactionAnomaly, _ allowed: DependencyKinds, _ needed: DependencyKinds,
    _ ways: inout WaySearch
  ) -> (TransactionAnomaly, [Dependency])? {
    let members = ways.members
    var budget = min(Self.visitCountMin + Self.visitsPerMember * members.count, Self.visitCountMax)
    var found: [Dependency]?
    var shortest: [Dependency]?
    var cycleCount = 0
    let isSkew = needed == .readWrite
    let back = isSkew ? allowed.subtracting(.readWrite) : allowed
    for from in members where budget > 0 {
      for to in ways.successors(of: from, needed) where budget > 0 {
        let edge = Dependency(from: from, to: to, kinds: needed)
        if let way = ways.shortest(from: to, to: from, back, budget: &budget) {
          cycleCount += 1
          if way.count + 1 < shortest?.count ?? .max { shortest = [edge] + way }
          if let shortest, shortest.count == 2 || cycleCount == Self.cycleCountMax {
            return (kind, shortest)
          }
          continue
        }
        guard isSkew, found == nil, shortest == nil else { continue }
        // A path back always exists within a strongly connected component.
        var enough = Int.max
        found = ways.shortest(from: to, to: from, allowed, budget: &enough).map { [edge] + $0 }
      }
    }
    if let shortest { return (kind, shortest) }
    guard let found else { return nil }
    return (name(of: found, isOfTime: kind == .realtimeReadSkew), found)
  }

  /// Classifies a cycle with several rw dependencies.
  private func name(of cycle: [Dependency], isOfTime: Bool) -> TransactionAnomaly {
    let areSkews = cycle.map { $0.kinds.isDisjoint(with: [.writeWrite, .writeRead, .realtime]) }
    let areAdjacent = areSkews.indices.contains {
      areSkews[$0] && areSkews[($0 + 1) % areSkews.count]
    }
    if areAdjacent { return isOfTime ? .realtimeAntidependencyCycle : .antidependencyCycle }
    return isOfTime ? .realtimeNonadjacentSkew : .nonadjacentSkew
  }

  // MARK: Explanations

  /// Finds the keys and values that cause some edges, since the graph does not store them.
  ///
  /// - Returns: dependencies that include those of the edges, sorted by `from`.
  private func reasons(of edges: [Dependency]) -> [Dependency] {
    var reasons: [Dependency] = []
    guard !edges.isEmpty else { return reasons }
    let (sources, targets) = (Set(edges.map(\.from)), Set(edges.map(\.to)))
    source.forEachDependencyOfValues {
      if sources.contains($0.from), targets.contains($0.to) { reasons.append($0) }
    }
    return reasons.sorted(on: \.from)
  }

  private func describe(_ edges: [Dependency], _ reasons: [Dependency]) -> Finding {
    var sentences: [String] = []
    var evidence: [Evidence] = []
    for (index, edge) in edges.prefix(Self.shownCountMax).enumerated() {
      let (first, second) = ("T\(index + 1)", "T\((index + 1) % edges.count + 1)")
      let start = lowerBound(in: reasons.indices) { reasons[$0].from < edge.from }
      let reason = reasons[start...].prefix { $0.from == edge.from }.first { $0.to == edge.to }
      guard let reason, edge.kinds != .realtime else {
        sentences.append("\(first) had ended before \(second) began")
        evidence.append(Evidence(Int(edge.from), .reply(), "\(first) has ended"))
        evidence.append(Evidence(Int(edge.to), .request(), "\(second) begins"))
        continue
      }
      describe(reason, first, second, &sentences, &evidence)
    }
    if edges.count > Self.shownCountMax {
      sentences.append("the cycle returns to T1 after \(edges.count) transactions")
    }
    let who = edges.prefix(Self.shownCountMax + 1).enumerated().map {
      "T\($0 + 1) by \(client(Int($1.from)))"
    }
    return Finding(
      summary: sentences.joined(separator: "; ") + ". (\(who.joined(separator: ", ")).)",
      evidence: evidence)
  }

  private func describe(
    _ reason: Dependency, _ first: String, _ second: String, _ sentences: inout [String],
    _ evidence: inout [Evidence]
  ) {
    let key = name(reason.key)
    let value = history.name(reason.value)
    let next = history.name(reason.next)
    let (from, to) = (Int(reason.from), Int(reason.to))
    let isList = history.style == .lists
    let wrote = isList ? "appended \(value) to \(key)" : "wrote \(key) = \(value)"
    if reason.kinds.contains(.writeRead) {
      let replaced = reason.kinds.contains(.writeWrite) ? " and replaced by \(next)" : ""
      sentences.append("\(first) \(wrote), which \(second) read\(replaced)")
      evidence += writing(from, reason.key, reason.value, "\(first) writes this")
      evidence += reader(reason, to, "\(second) reads it")
    } else if reason.kinds.contains(.writeWrite) {
      sentences.append("\(first) \(wrote), and \(second) appended \(next) after it")
      evidence += writing(from, reason.key, reason.value, "\(first) appends this")
      evidence += writing(to, reason.key, reason.next, "\(second) appends this after it")
    } else {
      sentences.append(
        isList
          ? "\(first) read \(key) without \(next), which \(second) appended"
          : "\(first) read \(key) = \(value), which \(second) replaced by \(next)")
      evidence += reader(reason, from, "\(first) reads this")
      evidence += writing(
        to, reason.key, reason.next, "\(second) \(isList ? "appends" : "writes") this")
    }
  }

  /// The read that a dependency comes from.
  private func reader(_ reason: Dependency, _ number: Int, _ note: String) -> [Evidence] {
    history.operations[number].steps.first { index in
      let step = history.steps[index]
      guard !step.isWrite, step.key == reason.key else { return false }
      guard history.style == .lists else { return step.value == reason.value }
      let last = history.elements[step.list].last ?? TransactionHistory.unset
      return last == reason.value
    }.map { [reading(number, $0, note)] } ?? []
  }

  /// The cycle with each path through time nodes collapsed into one edge.
  private func withoutTimes(_ cycle: [Dependency]) -> [Dependency] {
    let start = cycle.firstIndex { $0.from < UInt32(history.count) } ?? 0
    var edges: [Dependency] = []
    for edge in cycle[start...] + cycle[..<start] {
      if edge.from < UInt32(history.count) {
        edges.append(edge)
      } else {
        edges[edges.count - 1].to = edge.to
      }
    }
    return edges
  }
}
