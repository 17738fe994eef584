import MKLibc

/// A snapshot of the machine's processes, used to find everything that a node has started.
///
/// A node may be a wrapper around the program that does the work. That program usually stays in the
/// wrapper's process group, but timeout(1) and setsid(1) start a new one. So a node consists of its process
/// group, all descendants, and the groups that those lead.
///
/// The table is empty on systems without /proc, where only the node's own group can be signalled.
package struct ProcessTable: Sendable {
  private var processes: [pid_t: ProcessStatus] = [:]
  /// For each process, its children and the members of the group that it leads.
  private var dependents: [pid_t: [pid_t]] = [:]

  /// Reads one file for each process of the machine.
  ///
  /// Share a table between nodes.
  package init() {
    // Kernel threads, often most of the list, have no process group.
    for id in ProcessStatus.ids(in: "/proc") where getpgid(id) > 0 {
      guard let process: ProcessStatus = ProcessStatus(of: id) else { continue }
      processes[id] = process
      dependents[process.parent, default: []].append(id)
      if process.group != id { dependents[process.group, default: []].append(id) }
    }
  }

  /// The children of a process.
  func children(of parent: pid_t) -> [ProcessStatus] {
    Set(dependents[parent] ?? []).compactMap { processes[$0] }.filter { $0.parent == parent }
  }

  /// The leaders, the known processes, and all processes that depend on them, directly or not.
  ///
  /// - Parameters:
  ///   - leaders: the ids of process groups.
  ///   - known: processes that were found earlier. One whose parent has exited cannot be found again.
  package func family(
    of leaders: some Sequence<pid_t>, including known: Set<ProcessStatus.Identity> = []
  ) -> [ProcessStatus] {
    var pending: [pid_t] = leaders + known.filter { processes[$0.id]?.identity == $0 }.map(\.id)
    var found: Set<pid_t> = []
    while let id: pid_t = pending.popLast() {
      if found.insert(id).inserted { pending += dependents[id] ?? [] }
    }
    return found.compactMap { processes[$0] }
  }
}

extension ProcessStatus {
  /// Signals the process.
  ///
  /// If it leads a group, the signal also reaches members that started after the snapshot.
  func send(_ signal: Int32) { kill(group == id ? -id : id, signal) }
}
