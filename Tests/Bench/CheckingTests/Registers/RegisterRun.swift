@testable import MKChecking
@testable import MKExplaining

/// A small history of the lin-kv workload.
///
/// Operations follow one another unless times are given; a client's node is its number modulo 3.
final class RegisterRun: SyntheticRun {
  private(set) var history = RegisterHistory()
  private(set) var lines = ExchangedLines()

  @discardableResult func write(
    _ client: UInt32, _ value: UInt32, key: UInt32 = 0, _ outcome: Outcome = .ok,
    time: ClosedRange<Int64>? = nil
  ) -> Self {
    let request = #""type":"write","key":\#(key),"value":\#(value)"#
    history.appendWrite(
      ended(client, outcome, time, request, #""type":"write_ok""#), key: key, value: value)
    return self
  }

  @discardableResult func read(
    _ client: UInt32, _ value: UInt32?, key: UInt32 = 0, _ outcome: Outcome = .ok,
    time: ClosedRange<Int64>? = nil
  ) -> Self {
    let text = value.map { String($0) } ?? "null"
    history.appendRead(
      ended(
        client, outcome, time, #""type":"read","key":\#(key)"#,
        #""type":"read_ok","value":\#(text)"#),
      key: key, value: value ?? RegisterHistory.unset)
    return self
  }

  @discardableResult func cas(
    _ client: UInt32, _ from: UInt32, _ to: UInt32, key: UInt32 = 0, _ outcome: Outcome = .ok,
    time: ClosedRange<Int64>? = nil
  ) -> Self {
    let request = #""type":"cas","key":\#(key),"from":\#(from),"to":\#(to)"#
    history.appendCompareAndSet(
      ended(client, outcome, time, request, #""type":"cas_ok""#), key: key, from: from, to: to)
    return self
  }

  private func ended(
    _ client: UInt32, _ outcome: Outcome, _ time: ClosedRange<Int64>?, _ request: String,
    _ reply: String
  ) -> EndedOperation {
    lines.ended(client, outcome, request, outcome == .ok ? reply : nil, time: time)
  }
}
