import Platform

/// One record in the reply to a poll.
struct PolledPlace {
  /// The poll's index in the history.
  var operation: Int
  /// The index of the run that holds the record.
  var run: Int
  /// The record's index in that run.
  var step: UInt32
}

/// The descriptions and evidence that the kafka checks share.
protocol KafkaDescribing {
  var history: KafkaHistory { get }
  var table: ValueTable { get }
}

extension KafkaDescribing {
  /// Whether the value was sent and its send was ok.
  func isAcknowledged(_ id: ValueID) -> Bool {
    let writer = table.writer[Int(id)]
    return writer != ValueTable.none && history.operations[Int(writer)].outcome == .ok
  }

  /// The name of a key: `key "5"`.
  func name(_ key: KeyNumber) -> String {
    "key \"\(PrintableText.of(history.keyNames[Int(key)]))\""
  }

  /// The name of a value: `value 9`, or its bytes if the generator did not produce it.
  func name(_ id: ValueID, _ key: KeyNumber) -> String {
    let value = table.value(of: id, key: key)
    guard let payload = history.inventedPayload(value) else { return "value \(value)" }
    return "the payload \(PrintableText.of(payload, byteCountMax: 40))"
  }

  /// The name of the client of an operation: `c12`.
  func client(_ number: Int) -> String {
    "c\(history.operations[number].client)"
  }

  /// The first known offset of a value.
  func offset(_ id: ValueID) -> String {
    table.hasOffset[Int(id)] ? "offset \(table.offset[Int(id)])" : "an unknown offset"
  }

  /// The request and the reply of a value's send; empty if the value was never sent.
  func sending(_ id: ValueID, note: String = "", requestNote: String? = nil)
    -> [Evidence]
  {
    let number = table.writer[Int(id)]
    guard number != ValueTable.none else { return [] }
    let writer = Int(number)
    let operation = history.operations[writer]
    let request = Evidence(writer, .message, requestNote ?? "value \(operation.value) is sent")
    switch operation.outcome {
    case .ok: return [request, Evidence(writer, .acknowledgedOffset, note)]
    case .fail: return [request, Evidence(writer, .errorCode, note)]
    case .info: return [request]
    }
  }

  /// The first record of a value in the reply to a poll, at `offset` if given.
  func reading(
    _ id: ValueID, _ key: KeyNumber, in number: Int, at offset: Int64? = nil, note: String
  ) -> Evidence {
    let value = table.value(of: id, key: key)
    for index in history.operations[number].polled.range {
      let run = history.runs[index]
      guard run.key == key else { continue }
      for step in 0..<run.count {
        let record = history.record(step, of: run)
        guard record.value == value, record.offset == offset ?? record.offset else { continue }
        return reading(PolledPlace(operation: number, run: index, step: step), note: note)
      }
    }
    return Evidence(number, .pollReply, note)
  }

  /// The evidence that marks a record in a poll reply.
  func reading(_ place: PolledPlace, note: String) -> Evidence {
    let key = history.runs[place.run].key
    var ordinal = Int(place.step)
    for index in history.operations[place.operation].polled.range.prefix(while: { $0 < place.run })
    where history.runs[index].key == key {
      ordinal += Int(history.runs[index].count)
    }
    return Evidence(
      place.operation, .record(key: history.keyNames[Int(key)], ordinal: ordinal), note)
  }

  /// The record at a position in a poll reply.
  func record(at place: PolledPlace) -> ShownRecord {
    history.record(place.step, of: history.runs[place.run])
  }

  /// Formats the first few offsets: `offsets 3, 4`.
  func list(offsets: [Int64]) -> String {
    let shown: String = offsets.prefix(5).map { String($0) }.joined(separator: ", ")
    let rest: String = offsets.count > 5 ? " … (\(offsets.count) in all)" : ""
    return "\(offsets.count == 1 ? "offset" : "offsets") \(shown)\(rest)"
  }

  /// The name of a record: `offset 7 (value 8)`.
  func describe(_ place: PolledPlace) -> String {
    let record: ShownRecord = record(at: place)
    let payload = history.inventedPayload(record.value) == nil ? " (value \(record.value))" : ""
    return "offset \(record.offset)\(payload)"
  }

  /// The offset that a poll requested for a key.
  func asking(_ key: KeyNumber, in number: Int, note: String) -> Evidence {
    Evidence(number, .requestedOffset(key: history.keyNames[Int(key)]), note)
  }

  /// The evidence that a value is at an offset: its acknowledgement, or the first poll that returned it.
  func standing(_ id: ValueID, _ key: KeyNumber, at offset: Int64, note: String)
    -> [Evidence]
  {
    if let witness = table.irregularWitness[IrregularPlace(id: id, offset: offset)] {
      return [reading(id, key, in: Int(witness), at: offset, note: note)]
    }
    if isAcknowledged(id) { return sending(id, note: note) }
    let reader = table.firstReader[Int(id)]
    return reader == ValueTable.none
      ? [] : [reading(id, key, in: Int(reader), at: offset, note: note)]
  }
}
