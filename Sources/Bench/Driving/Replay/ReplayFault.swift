import MKCluster
import MKPlatform

/// A fault in a replay, which begins before one operation and ends before a later one or with the load.
package struct ReplayFault: Equatable, Sendable {
  package let kind: FaultKind
  /// The partitioned links, such as `n0 n1` for messages from n0 to n1, or the nodes of any other fault.
  package var targets: [String]
  /// The operations that begin while the fault is active.
  ///
  /// If there are none, the fault ends as soon as it has begun.
  package var operations: Range<Int>

  package init(kind: FaultKind, targets: [String], operations: Range<Int>) {
    self.kind = kind
    self.targets = targets
    self.operations = operations
  }

  /// The event to inject; `nil` if there are no targets or one is invalid.
  package func event(between nodes: NodeNames) -> FaultEvent? {
    let parsed = targets.compactMap { target in
      let names = target.split(separator: " ").compactMap {
        nodes.node(named: Array($0.utf8).bytes)
      }
      let count: Int = kind.blocksLinks ? 2 : 1
      return Set(names).count == count && target.split(separator: " ").count == count ? names : nil
    }
    guard !parsed.isEmpty, parsed.count == targets.count else { return nil }
    var links = Links(endpointCount: nodes.count)
    if kind.blocksLinks { for link in parsed { links.insert(from: link[0], to: link[1]) } }
    let numbers = parsed.map { $0[0] }
    return switch kind {
    case .partition: .partition(Grudge(.one, cutting: links))
    case .oneWay: .oneWay(OneWayPartition(.link, cutting: links))
    case .services: .partitionServices(numbers)
    case .kill: .kill(numbers)
    case .pause: .pause(numbers)
    }
  }
}

extension Replay {
  /// The beginning or the end of a fault.
  package typealias FaultStep = (fault: ReplayFault, isBeginning: Bool)

  /// Whether a fault begins after the last operation.
  var hasTrailingFaults: Bool {
    faults.contains { $0.operations.lowerBound == operations.count }
  }

  /// The steps of all faults in order, by the index of the operation that they precede.
  ///
  /// Without trailing faults there are no steps after the last operation: the end of the load ends all
  /// faults.
  package var faultSteps: [Int: [FaultStep]] {
    var steps: [Int: [FaultStep]] = [:]
    for fault in faults where !fault.operations.isEmpty {
      steps[fault.operations.upperBound, default: []].append((fault, false))
    }
    for fault in faults {
      steps[fault.operations.lowerBound, default: []].append((fault, true))
      if fault.operations.isEmpty { steps[fault.operations.lowerBound]?.append((fault, false)) }
    }
    if !hasTrailingFaults { steps[operations.count] = nil }
    return steps
  }
}
