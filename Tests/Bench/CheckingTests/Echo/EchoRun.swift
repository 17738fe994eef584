@testable import MKChecking
@testable import MKExplaining

/// A small history of the echo workload, on n1.
final class EchoRun: SyntheticRun {
  private(set) var history = EchoHistory()
  private(set) var lines = ExchangedLines()

  /// An echo of `number`, answered with the JSON value `other` if that is given.
  @discardableResult func echo(
    _ number: UInt32, _ outcome: Outcome = .ok, other: String? = nil,
    time: ClosedRange<Int64>? = nil
  )
    -> Self
  {
    let sent = #""Please echo \#(number)""#
    let reply = outcome == .ok ? #""echo":\#(other ?? sent)"# : #""type":"error","code":10"#
    history.appendEcho(
      lines.ended(
        1, outcome, #""echo":\#(sent)"#, outcome == .info && other == nil ? nil : reply, time: time),
      number: number, received: other.map { .other(Array($0.utf8)) } ?? .same)
    return self
  }
}
