// The descriptions and evidence for the findings of `ReadChecks`.

extension ReadChecks {
  func describeNoWriter(_ id: ValueID, _ key: KeyNumber) -> Finding {
    let reader = Int(table.firstReader[Int(id)])
    let value: ValueNumber = table.value(of: id, key: key)
    let payload: [UInt8]? = history.inventedPayload(value)
    let text: String = payload.map { String(decoding: $0, as: UTF8.self) } ?? String(value)
    return Finding(
      summary: "\(client(reader)) polled \(name(id, key)) from \(name(key)), to which it was "
        + "never sent.",
      evidence: [reading(id, key, in: reader, note: "never sent to \(name(key))")],
      symptoms: [.ofUnwritten(text)], cause: ChangedForm.cause(of: payload))
  }

  func describeEmptyList(_ key: KeyNumber, _ poll: Int) -> Finding {
    Finding(
      summary:
        "\(client(poll)) polled \(name(key)) and got an empty list; no poll ever returned a record "
        + "of it.",
      evidence: [
        Evidence(
          poll, .list(key: history.keyNames[Int(key)]), "omit a key that has no records")
      ])
  }

  func describeRealtimeCycle(_ id: ValueID, _ key: KeyNumber) -> Finding {
    let reader = Int(table.firstReader[Int(id)])
    return Finding(
      summary: "\(client(reader)) polled \(name(id, key)) of \(name(key)) before it had been "
        + "sent.",
      evidence: [reading(id, key, in: reader, note: "read here")]
        + sending(id, requestNote: "sent only here"))
  }

  func describeAbortedRead(_ id: ValueID, _ key: KeyNumber, reader: Int) -> Finding {
    Finding(
      summary: "\(client(reader)) polled \(name(id, key)) of \(name(key)), whose send was "
        + "refused with a definite error.",
      evidence: sending(id, note: "this code means that it was not stored")
        + [reading(id, key, in: reader, note: "and yet it is in the log")])
  }
}
