import MKChecking
import MKCluster
import MKDriving
import MKExplaining
import MKPlatform

extension Replay {
  /// Creates a replay from the operations before a run's final phase, and the faults injected meanwhile.
  ///
  /// - Parameter keepsPauses: whether the pauses between operations are copied even if there were no faults.
  init(
    of record: RunRecord, _ figures: LoadFigures, nodeCount: Int, _ faults: [InjectedFault] = [],
    keepsPauses: Bool = false
  ) {
    self.init()
    let recorded = record.operations(until: figures.endedAt)
    var slots = ClientSlots(nodeCount: nodeCount)
    for (number, operation) in recorded.enumerated() {
      guard let line = operation.lines.flatMap({ record.requests.line(at: $0.request) }),
        let body = ReplayBody(inLine: line)
      else { continue }
      let overlap = recorded[(number + 1)...].prefix { $0.invoked < operation.completed }.count
      operations.append(
        Operation(
          client: slots.slot(of: Int(operation.client), node: Int(operation.node)), body: body,
          overlap: overlap))
    }
    if keepsPauses || !faults.isEmpty { copyTiming(faults, recorded) }
  }

  /// Copies the faults of a run, and the pauses between its operations.
  mutating func copyTiming(_ faults: [InjectedFault], _ recorded: [RecordedOperation]) {
    guard recorded.count == operations.count else { return }
    func operationIndex(of time: UInt64?) -> Int {
      guard let time else { return recorded.count }
      return recorded.firstIndex { $0.invoked >= Int64(clamping: time) } ?? recorded.count
    }
    let copies: [ReplayFault] = faults.filter { !$0.event.targets.isEmpty }.map { fault in
      let first: Int = operationIndex(of: fault.start)
      return ReplayFault(
        kind: fault.event.kind, targets: fault.event.targets,
        operations: first..<max(operationIndex(of: fault.end), first))
    }
    setFaults(copies)
    let ends = recorded.map(\.completed).sorted()
    for number in recorded.indices.dropFirst() {
      let time = recorded[number].invoked
      let endedCount = lowerBound(in: ends.indices) { ends[$0] <= time }
      // The earliest time at which the operation could have begun.
      let ready = max(recorded[number - 1].invoked, ends[..<endedCount].last ?? 0)
      operations[number].pause = Int((time - ready) / 1_000_000)
    }
  }
}

extension Replay {
  /// Sets the faults, and extends each one during which no operation begins to the nearest operation.
  ///
  /// Such a fault would otherwise end as soon as it has begun, which leaves only a kill with an effect. It is
  /// omitted if that operation already has a fault of its kind.
  mutating func setFaults(_ faults: [ReplayFault]) {
    self.faults = faults.filter { !$0.operations.isEmpty }
    for var fault in faults where fault.operations.isEmpty && !operations.isEmpty {
      let nearest: Int = min(fault.operations.lowerBound, operations.count - 1)
      if self.faults.contains(where: { $0.kind == fault.kind && $0.operations.contains(nearest) }) {
        continue
      }
      if fault.kind != .kill { fault.operations = nearest..<nearest + 1 }
      self.faults.append(fault)
    }
    self.faults = self.faults.sorted(on: \.operations.lowerBound)
  }
}

extension RunRecord {
  /// The operations that made a request and began by a time, in the order in which they began.
  func operations(until end: Instant) -> [RecordedOperation] {
    let end = Int64(clamping: end.nanoseconds)
    return (0..<workload.operationCount()).map(workload.recorded)
      .filter { $0.lines != nil && $0.invoked <= end }.sorted(on: \.invoked)
  }
}

extension FaultEvent {
  /// The event's targets, in the notation of a replay.
  var targets: [String] {
    func text(_ links: Links) -> [String] {
      (0..<links.endpointCount).flatMap { source in
        (0..<links.endpointCount).filter { links.contains(from: source, to: $0) }
          .map { "n\(source) n\($0)" }
      }
    }
    switch self {
    case .partition(let grudge): return text(grudge.links)
    case .oneWay(let cut): return text(cut.links)
    case .kill(let nodes), .pause(let nodes), .partitionServices(let nodes):
      return nodes.map { "n\($0)" }
    case .heal, .restart, .resume, .healOneWay, .healServices: return []
    }
  }
}
