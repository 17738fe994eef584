// The sentences for what `ReadChecks` finds, and the places in lines that prove them.

extension ReadChecks {
  func tellNoWriter(_ id: ValueID, _ key: KeyNumber) -> Finding {
    let reader = Int(table.firstReader[Int(id)])
    return Finding(
      summary: "\(client(reader)) polled \(name(id, key)) from \(name(key)), to which it was "
        + "never sent.",
      evidence: [reading(id, key, in: reader, note: "never sent to \(name(key))")])
  }

  func tellEmptyList(_ key: KeyNumber, _ poll: Int) -> Finding {
    Finding(
      summary:
        "\(client(poll)) polled \(name(key)) and got an empty list; no poll ever returned a record "
        + "of it.",
      evidence: [
        Evidence(
          poll, .list(key: history.keyNames[Int(key)]), "leave the key out where it has nothing")
      ])
  }

  func tellRealtimeCycle(_ id: ValueID, _ key: KeyNumber) -> Finding {
    let reader = Int(table.firstReader[Int(id)])
    return Finding(
      summary: "\(client(reader)) polled \(name(id, key)) of \(name(key)) before it had been "
        + "sent.",
      evidence: [reading(id, key, in: reader, note: "read here")]
        + sending(id, requestNote: "sent only here"))
  }

  func tellAbortedRead(_ id: ValueID, _ key: KeyNumber, reader: Int) -> Finding {
    Finding(
      summary: "\(client(reader)) polled \(name(id, key)) of \(name(key)), whose send had been "
        + "refused with a definite error.",
      evidence: sending(id, note: "refused: certainly not stored")
        + [reading(id, key, in: reader, note: "and yet it is in the log")])
  }
}
