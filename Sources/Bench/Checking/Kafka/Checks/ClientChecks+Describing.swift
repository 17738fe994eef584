// The descriptions and evidence for the findings of `ClientChecks`.

extension ClientChecks {
  func describeNonmonotonicSend(_ first: ValueID, _ second: ValueID, by number: Int) -> Finding {
    let key: KeyNumber = history.operations[number].key
    return Finding(
      summary: "\(client(number)) sent \(name(first, key)) and then \(name(second, key)) to "
        + "\(name(key)); the first got \(offset(first)) and the second \(offset(second)).",
      evidence: [first, second].flatMap { id -> [Evidence] in
        let request: [Evidence] = isAcknowledged(id) ? [] : sending(id)
        return request
          + standing(id, key, at: table.offset[Int(id)], note: "\(name(id, key)) at \(offset(id))")
      })
  }

  func describeSkip(_ last: Int, _ a: ValueID, _ b: ValueID, at place: PolledPlace) -> Finding {
    let key: KeyNumber = history.runs[place.run].key
    let skipped: [VersionOrder.Place] = skipped(a, b, key)
    var finding: Finding = describeNextPoll(
      last, at: place, " and skipped \(list(offsets: skipped.map(\.offset))).",
      note: "the first record that was returned")
    finding.evidence += proof(skipped, key)
    finding.symptoms = symptoms(ofSkipping: skipped, in: place.operation)
    if let uncommittedPoll, uncommittedPoll > last, returned(key, by: uncommittedPoll) {
      finding.symptoms.insert(.refused)
      finding.evidence.append(
        Evidence(
          uncommittedPoll, .commitErrorCode, "this commit failed, so its poll does not count"))
    }
    return finding
  }

  func describeStepBack(_ last: Int, _ a: ValueID, _ b: ValueID, at place: PolledPlace) -> Finding {
    var finding: Finding = describeNextPoll(
      last, at: place, a == b ? " again." : ", which is lower.",
      note: "the client is already past this record")
    // Going back from the first record to the first record fits both directions, and proves neither.
    let isFirst: Bool = index[Int(b)] == 0
    if (a == b) != isFirst { finding.symptoms = [isFirst ? .first : .repeated] }
    return finding
  }

  private func describeNextPoll(_ last: Int, at place: PolledPlace, _ end: String, note: String)
    -> Finding
  {
    let key = history.runs[place.run].key
    let left = lastPlace(of: key, in: last)
    return Finding(
      summary: "\(client(last)) had polled \(name(key)) up to \(describe(left)); its next poll "
        + "of that key began at \(describe(place))\(end)",
      evidence: [
        reading(left, note: "the last record of \(name(key)) in this reply"),
        asking(key, in: place.operation, note: "the requested offset"),
        reading(place, note: note),
      ])
  }

  func describeSkipInside(_ a: ValueID, _ b: ValueID, at place: PolledPlace) -> Finding {
    let key: KeyNumber = history.runs[place.run].key
    let skipped: [VersionOrder.Place] = skipped(a, b, key)
    return Finding(
      summary: "One reply to \(client(place.operation)) goes from \(describe(before(place))) of "
        + "\(name(key)) to \(describe(place)) and omits \(list(offsets: skipped.map(\.offset))).",
      evidence: [reading(place, note: "a record is missing before this one")] + proof(skipped, key),
      symptoms: symptoms(ofSkipping: skipped, in: place.operation))
  }

  /// Whether the first skipped record was sent before, during or after the poll that skipped it.
  private func symptoms(ofSkipping skipped: [VersionOrder.Place], in number: Int) -> Set<Symptom> {
    guard let writer: UInt32 = skipped.first.map({ table.writer[Int($0.id)] }),
      writer != ValueTable.none
    else { return [] }
    let send: KafkaOperation = history.operations[Int(writer)]
    let poll: KafkaOperation = history.operations[number]
    if poll.replied < send.invoked { return [.late] }
    return [send.outcome == .ok && send.completed < poll.invoked ? .sequential : .concurrent]
  }

  func describeStepBackInside(at place: PolledPlace) -> Finding {
    let key: KeyNumber = history.runs[place.run].key
    let isRepeated: Bool = record(at: before(place)) == record(at: place)
    var finding: Finding = Finding(
      summary: "One reply to \(client(place.operation)) lists \(describe(before(place))) of "
        + "\(name(key)) \(isRepeated ? "twice" : "before \(describe(place))").",
      evidence: [reading(place, note: "this offset is not above the one before it")])
    let offsets: [String] = history.runs[history.operations[place.operation].polled.range]
      .filter { $0.key == key }
      .flatMap { run in (0..<run.count).map { String(history.record($0, of: run).offset) } }
    if isRepeated {
      finding.symptoms = [.repeated]
    } else if offsets.count > 2, zip(offsets, offsets.dropFirst()).allSatisfy({ $0 < $1 }) {
      finding.symptoms = [.textOrder]
    }
    return finding
  }

  /// Whether a poll returned records of a key.
  private func returned(_ key: KeyNumber, by number: Int) -> Bool {
    history.operations[number].polled.range.contains { history.runs[$0].key == key }
  }

  private func lastPlace(of key: KeyNumber, in number: Int) -> PolledPlace {
    let runs = history.operations[number].polled.range
    let run = runs.last { history.runs[$0].key == key } ?? runs.lowerBound
    return PolledPlace(operation: number, run: run, step: history.runs[run].count - 1)
  }

  /// The preceding record of the same key in the same reply.
  private func before(_ place: PolledPlace) -> PolledPlace {
    var place = place
    if place.step == 0 {
      place.run -= 1
      place.step = history.runs[place.run].count
    }
    place.step -= 1
    return place
  }

  private func skipped(_ a: ValueID, _ b: ValueID, _ key: KeyNumber) -> [VersionOrder.Place] {
    VersionOrder(of: key, in: table).chosenPlaces(
      after: index[Int(a)], before: index[Int(b)])
  }

  /// The evidence that the first skipped offset exists.
  private func proof(_ skipped: [VersionOrder.Place], _ key: KeyNumber) -> [Evidence] {
    guard let first = skipped.first else { return [] }
    return standing(first.id, key, at: first.offset, note: "offset \(first.offset) exists")
  }
}
