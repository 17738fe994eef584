import LogStore
import TestSupport
import Testing

@testable import MKNode

@Suite struct PeerProgressTests {
  @Test func entriesAreThoseOfADictionary() {
    var random = SeededGenerator()
    var progress = PeerProgress()
    var twin: [Int: LogProgress] = [:]
    for step in 0..<5_000 {
      let number = random.pick([
        0, 1, 1_023, 1_024, 5_000, Int.random(in: 0..<9_000, using: &random),
      ])
      let log = LogIndex(number: number)
      var entry = LogProgress()
      entry.sentFloor = Offset(Int64(step))
      entry.sentCommit = random.oneIn(2) ? nil : Offset(Int64(step) - 9)
      entry.acknowledgedCommit = random.oneIn(2) ? nil : Offset(.min)
      #expect(progress[log] == twin[number] ?? LogProgress())
      progress[log] = entry
      twin[number] = entry
    }
    for number in 0..<10_000 {
      #expect(progress[LogIndex(number: number)] == twin[number] ?? LogProgress())
    }
  }

  @Test func dirtyLogsLeaveInTheOrderOfAnArray() {
    var random = SeededGenerator()
    var progress = PeerProgress()
    var twin: [Int] = []
    for _ in 0..<6_000 {
      let number = Int.random(in: 0..<300, using: &random)
      progress.markDirty(LogIndex(number: number))
      if !twin.contains(number) { twin.append(number) }
      guard random.oneIn(2) else { continue }
      #expect(progress.firstDirty?.number == twin.removeFirst())
      progress.removeFirstDirty()
    }
    #expect(progress.dirtyCount == twin.count)
  }
}
