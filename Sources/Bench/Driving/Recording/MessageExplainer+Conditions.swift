import MKChecking
import MKCluster
import MKExplaining

extension MessageExplainer {
  /// Completes a judgement with what only the network knows.
  ///
  /// It adds the relevant messages to each explanation, narrows the causes, and withdraws the
  /// anomalies that the injected faults produce in a correct node.
  ///
  /// - Parameters:
  ///   - hasLosses: whether any message may have been lost; the log may lack the middle of a long run.
  ///   - hasDrops: whether a fault can account for such a loss.
  ///   - isSilent: whether there were several nodes, and none sent anything but replies to clients.
  package func review(
    _ judgement: inout Judgement, faults: [InjectedFault], hasLosses: Bool, hasDrops: Bool,
    isSilent: Bool
  ) {
    var conditions: RunConditions = networkConditions(hasLosses: hasLosses)
    if hasLosses { conditions.circumstances.insert(.lostMessages) }
    if hasDrops { conditions.circumstances.insert(.droppedMessages) }
    if hasServiceWrites { conditions.circumstances.insert(.services) }
    if isSilent { conditions.circumstances.insert(.silence) }
    for fault in faults where !fault.event.isWithoutEffect {
      if case .kill = fault.event { conditions.circumstances.insert(.restarts) }
      switch fault.event {
      case .kill(let nodes), .pause(let nodes):
        conditions.downtimes += nodes.map { NodePeriod(node: $0, period: fault.period) }
      default: break
      }
    }
    judgement.account(for: conditions)
    addMessages(to: &judgement.anomalies, faults: faults)
  }

  /// Whether a write or a compare-and-set is among the first requests to services.
  private var hasServiceWrites: Bool {
    log.lazy.filter { destination(of: $0) >= endpoints.nodeCount }.prefix(Self.readCountMax)
      .contains { entry in
        guard let line: [UInt8] = text(of: entry),
          let type: Range<Int> = JSONStep.find([.member("body"), .member("type")], in: line)
        else { return false }
        return [#""write""#, #""cas""#].contains { line[type].elementsEqual($0.utf8) }
      }
  }

  private func networkConditions(hasLosses: Bool) -> RunConditions {
    var conditions: RunConditions = RunConditions()
    var connectedSince: Int64?
    for entry in log {
      if max(source(of: entry), destination(of: entry)) < endpoints.nodeCount {
        conditions.circumstances.insert(.nodeMessages)
      }
      let sent: Int64 = Int64(clamping: entry.sentAt.nanoseconds)
      let ended: Int64 = Int64(clamping: entry.endedAt.nanoseconds)
      if entry.fate == .arrived {
        conditions.longestDelay = max(conditions.longestDelay, ended - sent)
        connectedSince = connectedSince ?? ended
      } else if let start: Int64 = connectedSince {
        if start < sent { conditions.connectedPeriods.append(start...sent) }
        connectedSince = nil
      }
    }
    // If messages were lost, nothing is known of the links after the last one in the log.
    let end: Int64 = hasLosses ? Int64(clamping: log.last?.sentAt.nanoseconds ?? 0) : .max
    if let connectedSince, connectedSince < end {
      conditions.connectedPeriods.append(connectedSince...end)
    }
    return conditions
  }
}
