import MKCluster
import MKDriving
import MKExplaining
import MKNodeServices
import MKPlatform

// Describes what happened in a trial, as opposed to what was drawn for it.

extension Trial {
  /// Up to this many delayed messages or faults are described one by one.
  private static let listedCountMax: Int = 2

  /// The kinds of schedule that took effect, for the summary of a hunt.
  var scheduleKinds: [String] {
    var kinds: [(name: String, applies: Bool)] = [
      ("requests back to back", options.ratePerSecond == nil),
      ("bursts of requests", options.ratePerSecond != nil && options.pacing == .bursts),
      ("one or two hot keys", options.workload.sections.contains(.keys) && options.keys.count <= 2),
      ("stalest seq-kv", isSequentialStoreStalest),
      ("a partition began while a message was in flight", hasPartitionDuringFlight),
    ]
    if case .delayed(let delays)? = options.held, holding.sent.contains(where: \.isHeld) {
      kinds += [
        ("heavy-tailed latency", delays.latencyMilliseconds > 0),
        ("held messages", delays.holdShare > 0), ("reordering", delays.reorderShare > 0),
        ("one slow type of message", delays.heldTypeIndex != nil),
      ]
    }
    return kinds.filter(\.applies).map(\.name)
      + result.injectedFaults.map { "nemesis: " + $0.event.kind.rawValue }.distinct
  }

  /// The schedule of a replayed trial in a sentence, such as `lin-kv answered one cas after 130 ms`.
  var scheduleSentence: String {
    var clauses: [String] = delayClauses + faultClauses
    if isSequentialStoreStalest { clauses.append("seq-kv served the oldest state that it may") }
    let operations: [Replay.Operation] = options.replay?.operations ?? []
    if operations.contains(where: { $0.overlap > 0 }) {
      clauses.append("requests of \(Set(operations.map(\.client)).count) clients overlapped")
    }
    // The history is in the order of completion, so these reads were all in progress when the first ended.
    let reads: [RecordedOperation] = result.final.operations.map(record.workload.recorded)
      .filter { $0.lines != nil }
    let nodes: [UInt16] = reads.filter { $0.invoked < reads[0].completed }.map(\.node)
    if clauses.isEmpty {
      clauses = [(nodes.count > 1 ? "" : "one request at a time, with ") + "no delays or faults"]
    }
    if let node: UInt16 = nodes.first(where: { node in nodes.count { $0 == node } > 1 }) {
      clauses.append("\(nodes.count { $0 == node }) final reads overlapped on n\(node)")
    } else if nodes.count > 1 {
      clauses.append("the final reads of \(nodes.count) nodes overlapped")
    }
    return clauses.joined(separator: "; ") + "."
  }

  private var isSequentialStoreStalest: Bool { options.staleness == .worst && uses(.sequential) }

  /// Whether a partition dropped a message that had been sent before the partition began.
  var hasPartitionDuringFlight: Bool {
    let starts: [UInt64] = result.injectedFaults.filter(\.event.kind.blocksLinks).map(\.start)
    return !starts.isEmpty
      && record.messages.entries.contains { message in
        message.fate == .lostToPartition
          && starts.contains {
            message.sentAt.nanoseconds < $0 && $0 <= message.endedAt.nanoseconds
          }
      }
  }

  /// Describes the held messages that the replay file lists.
  private var delayClauses: [String] {
    let delayed: [HeldMessage] = (options.replay?.holds ?? []).map(\.message)
    guard delayed.count <= Self.listedCountMax else {
      let delays: [Int] = delayed.compactMap(\.delayMilliseconds)
      guard delays.count == delayed.count, let longest: Int = delays.max() else {
        return ["\(delayed.count) messages were held back"]
      }
      return ["\(delayed.count) messages were delayed by up to \(Quantity.grouped(longest)) ms"]
    }
    return delayed.map { message in
      let (source, destination): (String, String) = (
        message.link.source.name, message.link.destination.name
      )
      let type: String = message.printableType
      let delay: String =
        message.delayMilliseconds.map { "after \(Quantity.grouped($0)) ms" } ?? "after all else"
      if type.hasSuffix("_ok") {
        return "\(source) answered one \(type.dropLast(3)) of \(destination) \(delay)"
      }
      return "one \(type) from \(source) reached \(destination) \(delay)"
    }
  }

  private var faultClauses: [String] {
    let faults: [InjectedFault] = result.injectedFaults
    guard faults.count <= Self.listedCountMax else {
      let kinds: String = faults.map(\.event.kind.rawValue).distinct.joined(separator: ", ")
      return ["\(faults.count) faults began and ended (\(kinds))"]
    }
    return faults.map { fault in
      let end: UInt64 = max(fault.end ?? result.figures.endedAt.nanoseconds, fault.start)
      let targets: [String] = fault.event.targets
      let subject: String =
        switch fault.event.kind {
        case .partition, .oneWay:
          targets.count == 1
            ? "a partition dropped messages from " + targets[0].replacing(" ", with: " to ")
            : "a partition dropped messages on \(targets.count) links"
        case .kill: "a kill stopped " + targets.joined(separator: ", ")
        case .pause: "a pause stopped " + targets.joined(separator: ", ")
        case .services: "the services were unreachable from " + targets.joined(separator: ", ")
        }
      return "\(subject) for \(Quantity.duration(end - fault.start))"
    }
  }
}
