@testable import MKChecking
@testable import MKExplaining

/// A small history of the broadcast workload.
///
/// Each operation ends one millisecond after it began; a client's node is its number modulo 3.
final class SetRun: SyntheticRun {
  var history = SetHistory(.broadcast)
  var lines = ExchangedLines(pause: 1_000_000)

  /// An add of the next element.
  @discardableResult func add(_ client: UInt32, _ outcome: Outcome = .ok) -> Self {
    let element = history.makeElement()
    let reply = outcome == .ok ? #""type":"broadcast_ok""# : nil
    history.appendAdd(
      lines.ended(client, outcome, #""type":"broadcast","message":\#(element)"#, reply),
      element: element)
    return self
  }

  @discardableResult func read(_ client: UInt32, _ list: [Int64?], _ outcome: Outcome = .ok) -> Self
  {
    if outcome == .ok { history.recordList(list.map { $0 ?? -1 }) }
    let texts = list.map { $0.map { String($0) } ?? #""x""# }.joined(separator: ",")
    history.appendRead(
      lines.ended(client, outcome, #""type":"read""#, #""type":"read_ok","messages":[\#(texts)]"#))
    return self
  }
}
