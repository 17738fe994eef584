// Dependency cycles are named as in Elle, by their edges: only ww (G0), ww and wr (G1c), exactly one rw
// (G-single), several rw of which no two are adjacent (G-nonadjacent), or any rw (G2-item). Each also has a
// real-time variant, if the model includes real-time order.
//
// One pass over all dependencies decides whether there is any cycle; usually there is none. Otherwise the
// search is repeated with the dependencies of each anomaly, and reports one short cycle for each component.
// Real-time cycles are reported only for components that had no other cycle.

/// Finds dependency cycles.
struct CycleSearch {
  /// The search in a component visits this many nodes, and some more for each member.
  private static let visitCountMin = 10_000
  private static let visitsPerMember = 4
  /// A faulty run can be one large component, in which a short cycle is found quickly or not at all.
  private static let visitCountMax = 400_000
  /// The search stops after this many cycles, and reports the shortest.
  private static let cycleCountMax = 32

  let history: TransactionHistory
  private let source: any DependencySource
  /// The dependencies that can be part of a cycle; `nil` if there are none.
  private let graph: TransactionGraph?
  /// Whether no transaction depends on another.
  let isEmpty: Bool

  init(_ source: some DependencySource) {
    history = source.history
    self.source = source
    let intervals = BackwardIntervals(source)
    isEmpty = !intervals.hasDependencies
    graph = intervals.isEmpty ? nil : TransactionGraph(source, within: intervals)
  }

  func run(into findings: inout TransactionFindings) {
    let all: DependencyKinds = [.writeWrite, .writeRead, .readWrite, .realtime]
    guard let graph, !graph.components(all).isEmpty else { return }
    var paths = PathSearch(graph)
    var isInReportedCycle = [Bool](repeating: false, count: source.nodeCount)
    var retained: [(kind: TransactionAnomaly, cycle: [Dependency])] = []
    let levels: [(TransactionAnomaly, DependencyKinds, DependencyKinds)] = [
      (.dirtyWrite, [.writeWrite], .writeWrite),
      (.circularInformation, [.writeWrite, .writeRead], .writeRead),
      (.readSkew, [.writeWrite, .writeRead, .readWrite], .readWrite),
      (.realtimeDirtyWrite, [.writeWrite, .realtime], .writeWrite),
      (.realtimeCircularInformation, [.writeWrite, .writeRead, .realtime], .writeRead),
      (.realtimeReadSkew, all, .readWrite),
    ]
    for (kind, allowed, needed) in levels {
      let isRealtime = allowed.contains(.realtime)
      for members in graph.components(allowed) {
        if isRealtime, members.contains(where: { isInReportedCycle[Int($0)] }) { continue }
        paths.restrict(to: members)
        guard let (kind, cycle) = cycle(kind, allowed, needed, &paths) else { continue }
        for member in members { isInReportedCycle[Int(member)] = true }
        let edges: [Dependency] = withoutTimes(cycle)
        if findings.countCycle(kind, through: edges.map { Int($0.from) }) {
          retained.append((kind, edges))
        }
      }
    }
    let known: [UInt64: Dependency] = dependencies(behind: retained.flatMap(\.cycle))
    for (kind, cycle) in retained {
      findings.all.retain(
        kind, .cycle(cycle.map { $0.kinds == .realtime ? $0 : known[$0.ends] ?? $0 }))
    }
  }

  /// A cycle that includes a dependency of the `needed` kind, and its anomaly.
  private func cycle(
    _ kind: TransactionAnomaly, _ allowed: DependencyKinds, _ needed: DependencyKinds,
    _ paths: inout PathSearch
  ) -> (TransactionAnomaly, [Dependency])? {
    let members = paths.members
    var budget = min(Self.visitCountMin + Self.visitsPerMember * members.count, Self.visitCountMax)
    var found: [Dependency]?
    var shortest: [Dependency]?
    var cycleCount = 0
    let isSkew = needed == .readWrite
    let back = isSkew ? allowed.subtracting(.readWrite) : allowed
    for from in members where budget > 0 {
      for to in paths.successors(of: from, needed) where budget > 0 {
        let edge = Dependency(from: from, to: to, kinds: needed)
        if let path = paths.shortest(from: to, to: from, back, budget: &budget) {
          cycleCount += 1
          if path.count + 1 < shortest?.count ?? .max { shortest = [edge] + path }
          if let shortest, shortest.count == 2 || cycleCount == Self.cycleCountMax {
            return (kind, shortest)
          }
          continue
        }
        guard isSkew, found == nil, shortest == nil else { continue }
        // A path back always exists within a strongly connected component.
        var unlimited = Int.max
        found = paths.shortest(from: to, to: from, allowed, budget: &unlimited).map { [edge] + $0 }
      }
    }
    if let shortest { return (kind, shortest) }
    guard let found else { return nil }
    return (name(of: found, isRealtime: kind == .realtimeReadSkew), found)
  }

  /// Classifies a cycle with several rw dependencies.
  private func name(of cycle: [Dependency], isRealtime: Bool) -> TransactionAnomaly {
    let areSkews = cycle.map { $0.kinds.isDisjoint(with: [.writeWrite, .writeRead, .realtime]) }
    let areAdjacent = areSkews.indices.contains {
      areSkews[$0] && areSkews[($0 + 1) % areSkews.count]
    }
    if areAdjacent { return isRealtime ? .realtimeAntidependencyCycle : .antidependencyCycle }
    return isRealtime ? .realtimeNonadjacentSkew : .nonadjacentSkew
  }

  /// Finds the dependencies behind some edges, since the graph does not store their keys and values.
  ///
  /// - Returns: for each pair of transactions, the first dependency between them.
  private func dependencies(behind edges: [Dependency]) -> [UInt64: Dependency] {
    var found: [UInt64: Dependency] = [:]
    guard !edges.isEmpty else { return found }
    let (sources, targets) = (Set(edges.map(\.from)), Set(edges.map(\.to)))
    source.forEachDataDependency {
      if sources.contains($0.from), targets.contains($0.to), found[$0.ends] == nil {
        found[$0.ends] = $0
      }
    }
    return found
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
