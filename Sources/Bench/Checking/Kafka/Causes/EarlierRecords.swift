import Platform

// A node that is started on the directory of an earlier run returns that run's records below the new ones.
// To the checker they look like duplicates and like values that were never sent.
//
//     offset   0   1   2   3 │ 4   5        a poll returns value 3 at offset 2,
//     value    1   2   3   4 │ 1   2        though this run has sent only 1 and 2

/// Finds records that existed before the first request.
struct EarlierRecords: KafkaDescribing {
  let history: KafkaHistory
  let table: ValueTable

  /// Finds the first value in the generator's form that a poll returned before it was sent, below every
  /// offset acknowledged for its key in this run.
  func find() -> Finding? {
    for key in table.irregular.keys.sorted(on: \.self) {
      let acknowledged = table.ids(of: key).filter { isAcknowledged($0) }
      guard let least = acknowledged.map({ table.offset[Int($0)] }).min() else { continue }
      for place in table.irregular[key] ?? [] where place.offset < least && isFromBefore(place, key)
      {
        return describe(place, key, least)
      }
    }
    return nil
  }

  private func isFromBefore(_ place: IrregularPlace, _ key: KeyNumber) -> Bool {
    guard history.inventedPayload(table.value(of: place.id, key: key)) == nil,
      let poll = table.irregularWitness[place]
    else { return false }
    let writer = table.writer[Int(place.id)]
    return writer == ValueTable.none
      || history.operations[Int(poll)].completed < history.operations[Int(writer)].invoked
  }

  private func describe(_ place: IrregularPlace, _ key: KeyNumber, _ least: Int64) -> Finding {
    let poll = Int(table.irregularWitness[place] ?? 0)
    return Finding(
      summary:
        "\(client(poll)) polled \(name(place.id, key)) of \(name(key)) at offset \(place.offset), "
        + "which had not been sent in this run; the records that this run sent to the key begin at offset "
        + "\(least).",
      evidence: [
        reading(
          place.id, key, in: poll, at: place.offset, note: "this is from before the first request")
      ])
  }
}
