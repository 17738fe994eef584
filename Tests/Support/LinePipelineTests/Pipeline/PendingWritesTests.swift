import MKPlatform
import Testing

@testable import MKLinePipeline
@testable import Maelstrom

/// Pending writes are persisted before the lines that depend on them are written; on a failure
/// those lines are dropped.
///
/// Method: a service that answers each line with its number, and pending writes that record what had been written when
/// it was asked, in a pipeline without threads. With two threads: NodeTests' `DurabilityTests`.
@Suite struct PendingWritesTests {
  /// Notes how many lines had been served and how many had left at each call.
  final class CountingWrites: PendingWrites {
    var servedCount = 0
    /// The lines that had been served when it was called.
    private(set) var kept: [Int] = []
    /// The call that fails; nil: none does.
    var failingCall: Int?
    var hasCome: (Int) -> Void = { _ in }

    func persist() throws(ServiceFailure) {
      hasCome(servedCount)
      if kept.count == failingCall { throw ServiceFailure("the disk is full") }
      kept.append(servedCount)
    }
  }

  private let clock = SimulatedClock()
  private let host: SimulatedHost
  private let pendingWrites = CountingWrites()

  init() {
    host = SimulatedHost(clock: clock)
  }

  private func worker() -> Worker {
    Pipeline(WordService(clock: clock, pendingWrites: pendingWrites), on: host).soleWorker()
  }

  private func takeText() -> String { String(decoding: host.removeOutput(), as: UTF8.self) }

  @Test func oneReadIsPersistedTogetherBeforeItsRepliesAreWritten() {
    var worker = worker()
    pendingWrites.hasCome = { _ in #expect(host.removeOutput().isEmpty) }
    host.send("a\nb\n".utf8)
    #expect(worker.turn() == .served)
    #expect(takeText() == "0 a\n1 b\n")
    host.send("c\n".utf8)
    #expect(worker.turn() == .served)
    #expect(takeText() == "2 c\n")
    #expect(pendingWrites.kept == [2, 3])
  }

  @Test func theLastLinesArePersistedAtTheEndOfTheInput() {
    var worker = worker()
    pendingWrites.hasCome = { _ in #expect(host.removeOutput().isEmpty) }
    host.send("a\nb".utf8)
    host.endInput()
    while worker.turn() == .served { _ = host.removeOutput() }
    #expect(pendingWrites.kept.last == 2)
    #expect(takeText() == "1 b\n")
  }

  @Test func changesOfATimerArePersistedBeforeItsOutput() {
    var worker = worker()
    host.send("+5\n".utf8)
    _ = worker.turn()
    _ = host.removeOutput()
    pendingWrites.hasCome = { _ in #expect(host.removeOutput().isEmpty) }
    clock.move(to: Instant(nanoseconds: 9))
    _ = worker.turn()
    #expect(takeText() == "ring 0\n")
    #expect(pendingWrites.kept.count == 2)
  }

  @Test func eachFullOutboxIsPersistedSeparately() {
    var worker = worker()
    var keptCount = 0
    pendingWrites.hasCome = { servedCount in
      let leftCount = host.removeOutput().count { $0 == LineFeed.byte }
      #expect(leftCount <= keptCount)
      keptCount = servedCount
    }
    let line = String(repeating: "y", count: 30_000)
    host.send(String(repeating: line + "\n", count: 30).utf8)
    while worker.turn() == .served {}
    #expect(pendingWrites.kept.last == 30)
    #expect(pendingWrites.kept.count > 3)
  }

  @Test func aFailureToPersistEndsThePipelineWithoutReplies() {
    var worker = worker()
    pendingWrites.failingCall = 1
    host.send("a\n".utf8)
    #expect(worker.turn() == .served)
    #expect(takeText() == "0 a\n")
    host.send("b\nc\n".utf8)
    _ = worker.turn()
    host.send("d\n".utf8)
    while worker.turn() == .served {}
    #expect(worker.turn() == .ended(.serviceFailed(ServiceFailure("the disk is full"))))
    #expect(host.removeOutput().isEmpty)
    // Nothing later is persisted either.
    #expect(pendingWrites.kept == [1])
  }

  @Test func aFailedServiceEndsThePipelineWithoutReplies() {
    var worker = Pipeline(WordService(clock: clock, failingLine: 1), on: host).soleWorker()
    host.send("a\nb\nc\n".utf8)
    while worker.turn() == .served {}
    #expect(worker.turn() == .ended(.serviceFailed(ServiceFailure("line 1"))))
    #expect(host.removeOutput().isEmpty)
    #expect(PipelineEnd.serviceFailed(ServiceFailure("line 1")).problem == "line 1")
  }
}
