// The descriptions and evidence for the findings of `LogChecks`.

extension LogChecks {
  func describeDuplicate(_ id: ValueID) -> Finding {
    let key: KeyNumber = order.key
    let offsets: [Int64] = order.places.filter { $0.id == id }.map(\.offset)
    let summary: String =
      "In \(name(key)), \(name(id, key)) appears at \(list(offsets: offsets))"
    if let (poll, first, second) = pollListingTwice(id) {
      return Finding(
        summary: summary + "; one reply to \(client(poll)) lists it more than once.",
        evidence: sending(id, note: "acknowledged at \(offset(id))") + [
          reading(first, note: "stored here"), reading(second, note: "and again here"),
        ], symptoms: [.storedTwice])
    }
    // The acknowledged offset comes first, since it is the one that the others contradict.
    let known: Int64 = table.offset[Int(id)]
    return Finding(
      summary: summary + ".",
      evidence: ([known] + offsets.filter { $0 != known }.prefix(1)).flatMap {
        standing(id, key, at: $0, note: "here at offset \($0)")
      }, symptoms: [.moved, timing(ofSend: id)])
  }

  /// The first reply that lists a value at two offsets.
  ///
  /// - Complexity: O(runs + polled records of this key).
  private func pollListingTwice(_ id: ValueID) -> (poll: Int, PolledPlace, PolledPlace)? {
    let value: ValueNumber = table.value(of: id, key: order.key)
    for (number, operation) in history.operations.enumerated()
    where operation.kind == .poll && operation.outcome == .ok {
      let places: [PolledPlace] = polledPlaces(in: number).filter { record(at: $0).value == value }
      guard let first: PolledPlace = places.first,
        let second: PolledPlace = places.first(where: { record(at: $0) != record(at: first) })
      else { continue }
      return (number, first, second)
    }
    return nil
  }

  /// Whether another send to this key overlapped the send of a value.
  private func timing(ofSend id: ValueID) -> Symptom {
    let send: KafkaOperation = history.operations[Int(table.writer[Int(id)])]
    let hasRival: Bool = table.ids(of: order.key).contains { other in
      let writer: UInt32 = table.writer[Int(other)]
      return other != id && writer != ValueTable.none
        && history.operations[Int(writer)].overlaps(send)
    }
    return hasRival ? .concurrent : .sequential
  }

  /// Describes the values that share an offset; `position` is that of the first in the version order.
  func describeInconsistentOffset(at position: Int) -> Finding {
    let key: KeyNumber = order.key
    let offset: Int64 = order.places[position].offset
    let all: [ValueID] = order.places[position...].prefix { $0.offset == offset }.map(\.id)
    let ids: [ValueID] = Array(all.lazy.filter { origin(of: $0) == nil }.prefix(2))
    let names: String = ids.map { name($0, key) }.joined(separator: " and ")
    let count: String = all.count > 2 ? "\(all.count) values, among them" : "both"
    return Finding(
      summary: "In \(name(key)), offset \(offset) holds \(count) \(names).",
      evidence: ids.flatMap {
        standing($0, key, at: offset, note: "\(name($0, key)) at offset \(offset)")
      }, symptoms: [ids.allSatisfy(isAcknowledged) ? .acknowledged : .replaced])
  }

  func describeLostWrite(_ lost: VersionOrder.Place) -> Finding {
    let key: KeyNumber = order.key
    var finding: Finding = Finding(
      summary: "In \(name(key)), \(name(lost.id, key)) was acknowledged at offset \(lost.offset), "
        + "and no poll ever returned it",
      evidence: sending(lost.id, note: "acknowledged at offset \(lost.offset)"),
      symptoms: [timing(ofSend: lost.id)])
    if lost.index == 0 { finding.symptoms.insert(.first) }
    let reached: VersionOrder.Place? = order.places.first {
      $0.index > lost.index && isRead($0.id) && spans[$0.id] == nil
    }
    if let reached {
      finding.summary += ", although a poll returned offset \(reached.offset)"
      finding.evidence.append(
        reading(
          reached.id, key, in: Int(table.firstReader[Int(reached.id)]),
          note: "\(name(reached.id, key)), at offset \(reached.offset), was returned"))
    }
    finding.summary += "."
    return finding
  }

  func describeUnseen(_ id: ValueID) -> Finding {
    let key: KeyNumber = order.key
    var finding: Finding = Finding(
      summary: "In \(name(key)), \(name(id, key)) was acknowledged at \(offset(id)), and no poll "
        + "had returned it when the run ended.",
      evidence: sending(id, note: "acknowledged"))
    let node: UInt16 = history.operations[Int(table.writer[Int(id)])].node
    if hasStoppedAnswering(node) { finding.symptoms = [.unanswered] }
    if let poll: Int = lastReader(), let last: PolledPlace = polledPlaces(in: poll).last {
      finding.evidence.append(
        reading(last, note: "the last record of \(name(key)) that was polled"))
    }
    return finding
  }

  /// Whether the last two polls of a node both failed.
  ///
  /// One is not enough: the end of the run may have interrupted it.
  private func hasStoppedAnswering(_ node: UInt16) -> Bool {
    let outcomes: [Outcome] = history.operations.reversed().lazy
      .filter { $0.kind == .poll && $0.node == node }.prefix(2).map(\.outcome)
    return outcomes.count == 2 && !outcomes.contains(.ok)
  }

  /// The last poll that returned records of this key.
  ///
  /// - Complexity: O(operations).
  private func lastReader() -> Int? {
    history.operations.lastIndex {
      $0.kind == .poll && $0.outcome == .ok
        && history.runs[$0.polled.range].contains { $0.key == order.key && $0.count > 0 }
    }
  }

  /// The records of this key in a poll.
  private func polledPlaces(in number: Int) -> [PolledPlace] {
    history.operations[number].polled.range.flatMap { run in
      guard history.runs[run].key == order.key else { return [PolledPlace]() }
      return (0..<history.runs[run].count).map {
        PolledPlace(operation: number, run: run, step: $0)
      }
    }
  }

  func describeRealtimeWriteCycle(low: ValueID, high: ValueID) -> Finding {
    Finding(
      summary: "In \(name(order.key)), \(name(low, order.key)) was given \(offset(low)), below "
        + "\(offset(high)), although it was sent only after \(name(high, order.key)) had been "
        + "acknowledged there.",
      evidence: sending(high, note: "acknowledged first, at \(offset(high))")
        + sending(low, note: "sent later, and given a lower offset"))
  }
}
