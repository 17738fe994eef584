import Foundation
import LogStore
import Synchronization
import TestSupport
import Testing

/// Polls and lists take the shared side of the lock; sends and commits take the exclusive side.
@Suite struct ReadLockTests {
  private static let reads: [Turn] = [
    .poll(records: "[0,7]"), .list(#"["k"]"#, gives: #"{"k":0}"#), .emptyPoll,
  ]

  /// A thread that holds the shared lock until it is released, or for a minute.
  private final class Reader: Sendable {
    private let release = DispatchSemaphore(value: 0)
    let hasLeft = Atomic(false)

    init(of logs: Logs) {
      let entered = DispatchSemaphore(value: 0)
      Thread.detachNewThread {
        logs.read { _ in
          entered.signal()
          _ = self.release.wait(timeout: .now() + 60)
          self.hasLeft.store(true, ordering: .sequentiallyConsistent)
        }
      }
      entered.wait()
    }

    var isInside: Bool { !hasLeft.load(ordering: .sequentiallyConsistent) }

    func leave() { release.signal() }
  }

  private func prepare(_ logs: Logs) -> NodeInProcess {
    var node = NodeInProcess(logs: logs)
    _ = node.replies(to: initLine() + "\n" + [.send("7", at: 0), .commit(#"{"k":0}"#)].requests)
    return node
  }

  @Test(arguments: [0..<1, 1..<2, 0..<3])
  func readsAreAnsweredWhileAnotherThreadReads(_ range: Range<Int>) {
    let logs = Logs()
    var node = prepare(logs)
    let turns = Array(Self.reads[range])
    let reader = Reader(of: logs)
    expectSame(node.replies(to: turns.requests), turns.replies)
    #expect(reader.isInside)
    reader.leave()
  }

  /// The replies to the reads fill the outbox, so they are delivered before the send requests the
  /// lock.
  @Test func readsInABatchWithAWriteDoNotWaitButTheWriteDoes() {
    let logs = Logs()
    var node = prepare(logs)
    _ = node.replies(to: Turn.send(letters(1_100_000), to: "large", at: 0).requestLine())
    let turns = Self.reads + [.poll(key: "large", records: ""), .send("8", at: 1)]
    let reader = Reader(of: logs)
    var wasInside: [Bool] = []
    node.serve(Array(turns.requests.utf8)) { _ in
      wasInside.append(reader.isInside)
      reader.leave()
    }
    #expect(wasInside == [true, false])
  }
}
