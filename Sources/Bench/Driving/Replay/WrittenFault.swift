import Cluster
import Platform

/// A fault of a written run: it begins before one operation, and ends before a later one or with the load.
package struct WrittenFault: Equatable, Sendable {
  package let kind: FaultKind
  /// Links that are cut, as `n0 n1` for what n0 sends to n1; of other faults nodes.
  package var targets: [String]
  /// The operations that begin meanwhile.
  package var operations: Range<Int>

  package init(kind: FaultKind, targets: [String], operations: Range<Int>) {
    self.kind = kind
    self.targets = targets
    self.operations = operations
  }

  /// What is done to the cluster; `nil` if that is nothing, or a target is none.
  package func event(between nodes: NodeNames) -> FaultEvent? {
    let struck = targets.compactMap { target in
      let names = target.split(separator: " ").compactMap {
        nodes.node(named: Array($0.utf8).bytes)
      }
      return names.count == (kind.isOfLinks ? 2 : 1) ? names : nil
    }
    guard !struck.isEmpty, struck.count == targets.count else { return nil }
    var links = Links(endpointCount: nodes.count)
    if kind.isOfLinks { for link in struck { links.insert(from: link[0], to: link[1]) } }
    let numbers = struck.map { $0[0] }
    return switch kind {
    case .partition: .partition(Grudge(.one, cutting: links))
    case .oneWay: .oneWay(OneWayCut(.link, cutting: links))
    case .services: .cutServices(numbers)
    case .kill: .kill(numbers)
    case .pause: .pause(numbers)
    }
  }
}

/// How far a written run has come.
struct WrittenProgress {
  /// How many operations were ready to begin, and since when the last of them is.
  fileprivate var readyCount = 0
  fileprivate var readyAt: Instant = 0
  /// What is done to the cluster before that one begins.
  fileprivate var dueEvents: [FaultEvent] = []
}

extension Load {
  /// Whether the next operation of a written run, which no other hinders, has to wait for a fault or a while.
  mutating func isWaiting(_ run: WrittenRun) -> Bool {
    let number = begunCount
    if writtenProgress.readyCount == number {
      writtenProgress.readyCount += 1
      writtenProgress.readyAt = now
      writtenProgress.dueEvents =
        run.faults.filter { $0.operations.upperBound == number }
        .compactMap { $0.event(between: nodes)?.ending }
        + run.faults.filter { $0.operations.lowerBound == number }
        .compactMap { $0.event(between: nodes) }
    }
    return !writtenProgress.dueEvents.isEmpty || now < nextWrittenTime ?? now
  }

  /// When the pause before the next written operation ends.
  var nextWrittenTime: Instant? {
    guard let run = options.written, mayBegin, writtenProgress.readyCount > begunCount else {
      return nil
    }
    return writtenProgress.readyAt + UInt64(run.operations[begunCount].pause) * 1_000_000
  }

  /// The next event of a written run that is due.
  mutating func nextWrittenEvent() -> FaultEvent? {
    writtenProgress.dueEvents.isEmpty ? nil : writtenProgress.dueEvents.removeFirst()
  }
}
