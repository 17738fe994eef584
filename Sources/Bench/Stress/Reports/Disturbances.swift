import MKCluster

/// The conditions of a run under which the requests to a correct node may fail.
struct Disturbances: Sendable {
  /// The injected faults that had an effect.
  var faults: [InjectedFault] = []
  /// Whether messages may have been delayed or dropped at any time of the run.
  var isNetworkDisturbed: Bool = false
  /// Whether requests timed out while the machine could not keep up.
  var isMachineOverloaded: Bool = false
  /// Whether the figures suggest that other programs caused that overload, and not the nodes themselves.
  var mayIdleMachineHelp: Bool = true
  /// Whether replies arrived after their requests had timed out.
  var hasLateReplies: Bool = false
  /// Whether the outcomes of the requests omit the timeouts of killed and paused nodes.
  var areTimeoutsOfDowntimesOmitted: Bool = false

  /// Whether the test itself did something that may keep a correct node from answering the counted requests.
  var areTimeoutsExpected: Bool {
    let omitted: Set<FaultKind> = areTimeoutsOfDowntimesOmitted ? FaultKind.ofNodes : []
    return isNetworkDisturbed || faults.contains { !omitted.contains($0.event.kind) }
  }

  /// Whether any failure may be explained, whenever it occurred.
  var affectWholeRun: Bool { isNetworkDisturbed || isMachineOverloaded || hasLateReplies }

  /// The run that would show whether doubtful failures are a bug; `nil` if there is none.
  var decidingRun: String? {
    var changes: [String] = []
    if !faults.isEmpty { changes.append("without faults") }
    if isNetworkDisturbed { changes.append("without delayed or lost messages") }
    if isMachineOverloaded, mayIdleMachineHelp { changes.append("on an idle machine") }
    if !changes.isEmpty { return "The same run \(changes.joined(separator: " and "))" }
    // Late replies or the nodes' own load would excuse the failures of a longer run too.
    return affectWholeRun ? nil : "A longer run"
  }
}
