import MKChecking
import MKDriving

// The simplifications of a replay: fewer operations, weaker faults, one key, simpler requests.

extension Replay {
  /// A held message, with the index of the operation that causes it.
  struct Hold: Equatable {
    let operation: Int
    var message: HeldMessage
  }

  /// Up to this many pauses are removed one by one.
  private static let singlePauseCountMax = 10
  /// A delay that is shorter than the usual timeouts of nodes, and long enough for a few requests.
  private static let briefDelayMilliseconds: Int = 40

  /// The held messages of all operations.
  var holds: [Hold] {
    get {
      operations.indices.flatMap { index in
        operations[index].held.map { Hold(operation: index, message: $0) }
      }
    }
    set {
      for index in operations.indices { operations[index].held = [] }
      for hold in newValue where hold.operation < operations.count {
        operations[hold.operation].held.append(hold.message)
      }
    }
  }

  /// The replay with a brief delay in place of each wait for idleness; `nil` if it has no such wait.
  ///
  /// On a busy machine, the nodes may become idle only after the sender of a message has timed out.
  var withBriefHolds: Replay? {
    var run: Replay = self
    run.holds = holds.map { hold in
      var hold: Hold = hold
      hold.message.delayMilliseconds = hold.message.delayMilliseconds ?? Self.briefDelayMilliseconds
      return hold
    }
    return run == self ? nil : run
  }

  /// Returns the operations one at a time, with one client on each node, and nothing else.
  func sequential(nodeCount: Int) -> Replay {
    Replay(operations: operations.map { Operation(client: $0.client % nodeCount, body: $0.body) })
  }

  /// The replay in which each poll reads all keys from offset 0, whichever client sends it.
  var withPollsFromStart: Replay {
    let offsets: [String] = operations.compactMap { $0.body["key"] }
      .map { String(decoding: $0, as: UTF8.self) + ":0" }.distinct
    let text: String = #"{"type":"poll","offsets":{\#(offsets.joined(separator: ","))}}"#
    var run: Replay = self
    for index in operations.indices where operations[index].body.type == "poll" {
      run.operations[index].body = ReplayBody(Array(text.utf8)) ?? operations[index].body
    }
    return run
  }

  /// Returns the replay with only the selected operations, and without the clients that become idle.
  func filtered(nodeCount: Int, _ isIncluded: (Int, Operation) -> Bool) -> Replay {
    var countBefore = [0]
    for (number, operation) in operations.enumerated() {
      countBefore.append(countBefore[number] + (isIncluded(number, operation) ? 1 : 0))
    }
    var slots = ClientSlots(nodeCount: nodeCount)
    var result = Replay()
    result.faults = faults.compactMap {
      $0.during(countBefore[$0.operations.lowerBound]..<countBefore[$0.operations.upperBound])
    }
    // Carry the pauses of removed operations forward, so that the same time passes.
    var pause = 0
    for (number, operation) in operations.enumerated() {
      pause += operation.pause
      guard countBefore[number + 1] > countBefore[number] else { continue }
      var operation = operation
      operation.pause = pause
      pause = 0
      let last = min(number + 1 + operation.overlap, operations.count)
      operation.overlap = countBefore[last] - countBefore[number + 1]
      operation.client = slots.slot(of: operation.client, node: operation.client % nodeCount)
      result.operations.append(operation)
    }
    return result
  }

  /// Variants of this run, each with a weaker fault or shorter pauses.
  var withWeakerFaults: [Replay] {
    var runs: [Replay] = []
    func add(_ change: (inout Replay) -> Void) {
      var run = self
      change(&run)
      if run != self { runs.append(run) }
    }
    add { $0.faults = [] }
    for divisor in [Int.max, 8, 2] {
      add { run in
        for index in run.operations.indices { run.operations[index].pause /= divisor }
      }
    }
    let waiting = operations.indices.filter { operations[$0].pause > 0 }
    if (2...Self.singlePauseCountMax).contains(waiting.count) {
      for index in waiting { add { $0.operations[index].pause = 0 } }
    }
    for (index, fault) in faults.enumerated() {
      add { $0.faults = [fault] }
      add { $0.faults.remove(at: index) }
      for target in fault.targets.indices where fault.targets.count > 1 {
        add { $0.faults[index].targets.remove(at: target) }
      }
      let (first, end) = (fault.operations.lowerBound, fault.operations.upperBound)
      for part in [first..<(first + end) / 2, (first + end) / 2..<end] where !part.isEmpty {
        add { $0.faults[index].operations = part }
      }
    }
    return runs
  }
}

extension Options {
  /// The replay with a single key and values numbered from 1; `nil` if that is unchanged or impossible.
  ///
  /// Such a run is easier to read, and a node's per-key counter keeps advancing whichever operations are
  /// removed.
  var replayWithOneKey: Replay? {
    guard var run: Replay = replay else { return nil }
    let workload: AnyWorkload = makeWorkload(seed: 0)
    var valueCount: Int = 0
    for (index, operation) in run.operations.enumerated() {
      guard let body: ReplayBody = workload.withOneKey(operation.body, valueCount: &valueCount)
      else {
        return nil
      }
      run.operations[index].body = body
    }
    return run == replay ? nil : run
  }

  /// The simpler forms of one of the replay's requests.
  func simplerForms(of body: ReplayBody) -> [ReplayBody] {
    makeWorkload(seed: 0).simplerForms(of: body)
  }
}

extension Replay.Operation {
  /// Whether it writes no value.
  var isRead: Bool { ["read", "poll", "list_committed_offsets"].contains(body.type) }

  /// The properties that it may share with other operations.
  func traits(nodeCount: Int) -> [String] {
    let key = body["key"].map { "key " + String(decoding: $0, as: UTF8.self) }
    return [body.type, "client \(client)", "node \(client % nodeCount)"] + [key].compactMap(\.self)
  }
}

extension ReplayFault {
  /// The fault limited to these nodes; `nil` if it affects none of them.
  func between(_ nodes: NodeNames) -> ReplayFault? {
    var fault = self
    fault.targets = targets.filter { target in
      target.split(separator: " ").allSatisfy { nodes.node(named: Array($0.utf8).bytes) != nil }
    }
    return fault.targets.isEmpty ? nil : fault
  }

  /// The fault moved to another range of operations; `nil` if it has lost all its operations.
  func during(_ operations: Range<Int>) -> ReplayFault? {
    guard !operations.isEmpty || self.operations.isEmpty else { return nil }
    return ReplayFault(kind: kind, targets: targets, operations: operations)
  }
}
