import Platform

// Support for explanations: the time of a line, and a description of a line that was not recorded.

extension KafkaHistory: ExplainedHistory {
  package func time(of place: LineLocation, in operation: KafkaOperation) -> Int64 {
    if place.direction == .request { return operation.invoked }
    // A poll's own reply comes before the commit that follows it.
    return operation.kind == .poll && place.exchange == 0 ? operation.replied : operation.completed
  }

  package func reconstructLine(_ place: LineLocation, in operation: KafkaOperation) -> String {
    switch place {
    case .message:
      "send of value \(operation.value) to \(name(keyNames[Int(operation.key)]))"
    case .acknowledgedOffset: "send_ok with offset \(operation.offset)"
    case .errorCode: "error, in answer to the send"
    case .commitErrorCode: "error, in answer to the commit"
    default: retellPoll(place, in: operation)
    }
  }

  private func retellPoll(_ place: LineLocation, in operation: KafkaOperation) -> String {
    guard place.steps.count > 1, case .member(let key) = place.steps[1] else { return "poll_ok" }
    if place.direction == .request { return "poll of \(name(key))" }
    guard case .element(let ordinal) = place.steps.last else {
      return "poll_ok with a list for \(name(key))"
    }
    return "poll_ok with \(record(key, ordinal, in: operation)) in \(name(key))"
  }

  private func name(_ key: String) -> String {
    "key \"\(PrintableText.of(key))\""
  }

  /// Formats a polled record as in a reply: `[7,8]`.
  private func record(_ key: String, _ ordinal: Int, in operation: KafkaOperation) -> String {
    var ordinal = UInt32(ordinal)
    for index in operation.polled.range {
      let run = runs[index]
      guard keyNames[Int(run.key)] == key else { continue }
      if ordinal < run.count {
        let record = record(ordinal, of: run)
        let payload = inventedPayload(record.value)
        let value = payload.map { PrintableText.of($0[...]) } ?? String(record.value)
        return "[\(record.offset),\(value)]"
      }
      ordinal -= run.count
    }
    return "a record"
  }
}
