import MKPlatform
import TestSupport
import Testing

@testable import MKChecking
@testable import MKExplaining

/// The check of each `list_committed_offsets` reply against the commits of its node.
struct CommitCheckerTests {
  private struct Event {
    let isCommit: Bool
    let node: Int
    let key: String
    var offset: Int64?
    let time: ClosedRange<Int64>
    /// When it takes effect.
    let instant: Int64
    let outcome: Outcome
  }

  /// Overlapping commits and lists, in the order in which they end.
  private func events(_ random: inout SplitMix64) -> [Event] {
    func draw(_ count: UInt64) -> Int64 { Int64(random.next() % count) }
    return (0..<30).map { _ in
      let (start, length, isCommit) = (draw(200), draw(15), draw(2) == 0)
      return Event(
        isCommit: isCommit, node: Int(draw(2)), key: draw(2) == 0 ? "k" : "l",
        offset: isCommit || draw(4) > 0 ? draw(5) : nil, time: start...start + length,
        instant: start + draw(UInt64(length) + 1), outcome: isCommit && draw(8) == 0 ? .info : .ok)
    }.sorted(on: \.time.upperBound)
  }

  private func counts(_ events: [Event], isPolled: Bool) -> [Int] {
    let log = HistoryBuilder()
    for event in events {
      let client = UInt32(event.node * 100)
      if event.isCommit, let offset = event.offset {
        log.commit(client, event.key, offset, event.outcome, time: event.time, isPolled: isPolled)
      } else {
        log.list(client, event.key, event.offset, time: event.time)
      }
    }
    let counts = log.judge().counts
    return [counts["forgotten-commit"] ?? 0, counts["lower-commit"] ?? 0]
  }

  @Test(arguments: [false, true])
  func theCheckAgreesWithItsNaiveTwin(isPolled: Bool) {
    var random = SplitMix64(seed: TestSeed.value)
    for _ in 0..<200 {
      let events = events(&random)
      var expected = [0, 0]
      for list in events where !list.isCommit {
        let commits = events.filter { $0.isCommit && $0.key == list.key }
        func isAcknowledged(_ commit: Event, before event: Event) -> Bool {
          commit.node == list.node && commit.outcome == .ok
            && commit.time.upperBound < event.time.lowerBound
        }
        guard let last = commits.last(where: { isAcknowledged($0, before: list) }) else { continue }
        let isExcused = commits.contains {
          $0.offset == list.offset && $0.time.lowerBound <= list.time.upperBound
            && !isAcknowledged($0, before: last)
        }
        guard let offset = list.offset else {
          expected[0] += 1
          continue
        }
        if offset < last.offset ?? 0, !isExcused { expected[1] += 1 }
      }
      #expect(counts(events, isPolled: isPolled) == expected, "SEED=\(TestSeed.value)")
    }
  }

  @Test(arguments: [false, true], [false, true])
  func nodesThatKeepTheHighestOrTheLatestCommitPass(keepsHighest: Bool, areShared: Bool) {
    var random = SplitMix64(seed: TestSeed.value)
    for _ in 0..<200 {
      var events = events(&random)
      var stored: [String: Int64] = [:]
      for index in events.indices.sorted(on: { events[$0].instant }) {
        let event = events[index]
        let key = event.key + (areShared ? "" : String(event.node))
        if event.isCommit, let offset = event.offset {
          stored[key] = keepsHighest ? max(stored[key] ?? 0, offset) : offset
        } else {
          events[index].offset = stored[key]
        }
      }
      #expect(counts(events, isPolled: true) == [0, 0], "SEED=\(TestSeed.value)")
    }
  }
}
