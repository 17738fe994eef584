@testable import MKChecking
@testable import MKExplaining

/// A small history of the kafka workload; operations follow one another unless times are given.
///
/// Clients 0 to 99 use n0, and clients from 100 on use n1.
final class HistoryBuilder: SyntheticRun {
  typealias Records = [(offset: Int64, value: ValueNumber)]

  var history = KafkaHistory()
  var now: Int64 = 0
  let lines = ExchangedLines()

  /// Sends the values 1 … `count` to key "k", and has them acknowledged from offset `first` on.
  init(sending count: UInt32 = 0, from first: Int64 = 0) {
    for index in 0..<count { send(0, "k", index + 1, at: first + Int64(index)) }
  }

  @discardableResult func send(
    _ client: UInt32, _ key: String, _ value: ValueNumber, at offset: Int64 = 0,
    _ outcome: Outcome = .ok, time: ClosedRange<Int64>? = nil
  ) -> Self {
    history.appendSend(
      ended(client, outcome, time), key: history.key(named: key), value: value, offset: offset)
    return self
  }

  @discardableResult func poll(
    _ client: UInt32, _ lists: [(key: String, Records)], _ outcome: Outcome = .ok,
    time: ClosedRange<Int64>? = nil
  ) -> Self {
    let ended = ended(client, outcome, time)
    history.beginPolled()
    for (name, records) in lists {
      let key = history.key(named: name)
      if records.isEmpty { history.appendPolledNothing(key: key) }
      history.appendPolled(key: key, records.map(ObservedRecord.init))
    }
    history.appendPoll(ended, polled: history.endPolled(), replied: ended.completed)
    return self
  }

  @discardableResult func poll(
    _ client: UInt32, _ key: String, _ records: Records, _ outcome: Outcome = .ok,
    time: ClosedRange<Int64>? = nil
  ) -> Self {
    poll(client, [(key, records)], outcome, time: time)
  }

  /// Assigns some keys, or all.
  @discardableResult func assign(
    _ client: UInt32, _ names: [String]? = nil, _ outcome: Outcome = .ok
  ) -> Self {
    let keys = history.keySet((names ?? history.keyNames).map { history.key(named: $0) })
    history.appendAssign(ended(client, outcome), keys: keys)
    return self
  }

  /// Commits an offset of a key, with or without a poll of that record.
  @discardableResult func commit(
    _ client: UInt32, _ key: String, _ offset: Int64, _ outcome: Outcome = .ok,
    time: ClosedRange<Int64>? = nil, isPolled: Bool = false
  ) -> Self {
    var ended = ended(client, outcome, time)
    let key = history.key(named: key)
    ended.laterLines = isPolled ? Exchange() : nil
    guard isPolled else {
      history.appendCommit(ended, offsets: [KeyOffset(key: key, offset: offset)])
      return self
    }
    history.beginPolled()
    history.appendPolled(key: key, (0...offset).map { .init(offset: $0, value: UInt32($0) + 1) })
    history.appendPoll(ended, polled: history.endPolled(), replied: ended.invoked)
    return self
  }

  /// Lists the committed offset of a key.
  @discardableResult func list(
    _ client: UInt32, _ key: String, _ offset: Int64?, time: ClosedRange<Int64>? = nil
  ) -> Self {
    let key = history.key(named: key)
    history.appendAssign(
      ended(client, .ok, time), keys: history.keySet([key]),
      listed: offset.map { [KeyOffset(key: key, offset: $0)] } ?? [])
    return self
  }

  @discardableResult func crash(_ client: UInt32) -> Self {
    history.appendCrash(client: client, at: ended(client, .info).completed)
    return self
  }

  private func ended(_ client: UInt32, _ outcome: Outcome, _ time: ClosedRange<Int64>? = nil)
    -> EndedOperation
  {
    if time == nil { now += 2 }
    return EndedOperation(
      client: client, node: UInt16(client / 100), outcome: outcome,
      invoked: time?.lowerBound ?? now - 1,
      completed: time?.upperBound ?? now, lines: Exchange(),
      laterLines: outcome == .fail ? Exchange() : nil)
  }
}

extension Anomaly {
  var kafkaKind: KafkaAnomaly? { kind as? KafkaAnomaly }
}
