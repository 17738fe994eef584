import LogStore
import Testing

/// Calls deprecated code without a warning, which would be an error in this target.
private protocol DeprecatedUse {
  func run()
}

private struct FormerNames: DeprecatedUse {
  @available(*, deprecated)
  func run() {
    var table = LogTable(seed: 1)
    var logs = ReplicatedLogs(own: NodeShare(of: 0, among: 2))
    let log = table.logIndex(creating: RawSpan())
    let text = Array("[1,7]".utf8)
    let records = [HeardRecord(offset: 1, start: 0, end: 5)][...]
    for (from, expected) in [(1, .gap), (0, .taken)] as [(Offset, Hearing)] {
      let segment = HeardSegment(from: from, floor: 3, commit: nil)
      let isValid = logs.canBeSaid(segment, with: records, by: 1)
      let result = logs.hear(
        segment, with: records, in: text.span.bytes, by: 1, of: log, of: &table)
      #expect(isValid && result == expected)
    }
    let end = logs.visibleEnd(of: log)
    var isSettled: Bool?
    _ = table.forEachRange(of: log, from: 0, byteLimit: .max) {
      isSettled = table.isSettled($0, of: log)
    }
    #expect(end == 2 && isSettled == false)
  }
}

@Suite struct RenamedDeclarationsTests {
  @Test func theFormerNamesForwardToTheNewOnes() {
    (FormerNames() as any DeprecatedUse).run()
  }
}
