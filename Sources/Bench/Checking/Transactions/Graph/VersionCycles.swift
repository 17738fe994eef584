/// Finds cycles in the version order of a key.
enum VersionCycles {
  /// Finds the cycles, each as the indices of the steps that wrote its values, the replaced value first.
  ///
  /// - Complexity: O(steps).
  static func find(_ history: TransactionHistory, _ writers: WriterTable) -> [[Int]] {
    // For each value: the value that it replaced, and the step that wrote it.
    var replaced = [UInt32](repeating: WriterTable.none, count: writers.writer.count)
    var step = [Int](repeating: 0, count: replaced.count)
    for operation in history.operations where operation.outcome == .ok {
      for index in operation.steps where history.steps[index].isWrite {
        let written = history.steps[index]
        guard history.lastWrite(of: written.key, in: operation) == written.value,
          let read = history.firstRead(of: written.key, in: operation),
          let from = writers.slot(written.key, history.steps[read].value),
          let to = writers.slot(written.key, written.value), from != to,
          writers.writer[from] != WriterTable.none
        else { continue }
        replaced[to] = UInt32(from)
        step[to] = index
      }
    }
    return cycles(replaced).map { $0.map { step[$0] } }
  }

  private static func cycles(_ replaced: [UInt32]) -> [[Int]] {
    var cycles: [[Int]] = []
    // The walk that visited each value; a walk that meets itself has found a cycle.
    var walk = [UInt32](repeating: WriterTable.none, count: replaced.count)
    for start in replaced.indices where walk[start] == WriterTable.none {
      var slot = start
      while walk[slot] == WriterTable.none, replaced[slot] != WriterTable.none {
        walk[slot] = UInt32(start)
        slot = Int(replaced[slot])
      }
      guard walk[slot] == UInt32(start) else { continue }
      var cycle = [slot]
      var next = Int(replaced[slot])
      while next != slot {
        cycle.append(next)
        next = Int(replaced[next])
      }
      cycles.append(cycle.reversed())
    }
    return cycles
  }
}
