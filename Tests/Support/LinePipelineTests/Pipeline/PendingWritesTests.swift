import Platform
import Testing

@testable import LinePipeline
@testable import Maelstrom

/// What a service wants kept is kept before the lines that depend on it leave, and where it cannot be
/// kept they never do.
///
/// Method: a service that answers each line with its number, and a pendingWrites that notes what had left when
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

  private func takeText() -> String { String(decoding: host.takeOutput(), as: UTF8.self) }

  @Test func whatCameWithOneReadIsKeptAtOnceAndBeforeItsRepliesLeave() {
    var worker = worker()
    pendingWrites.hasCome = { _ in #expect(host.takeOutput().isEmpty) }
    host.send("a\nb\n".utf8)
    #expect(worker.turn() == .served)
    #expect(takeText() == "0 a\n1 b\n")
    host.send("c\n".utf8)
    #expect(worker.turn() == .served)
    #expect(takeText() == "2 c\n")
    #expect(pendingWrites.kept == [2, 3])
  }

  @Test func theLastLinesAreKeptAtTheEndOfTheInput() {
    var worker = worker()
    pendingWrites.hasCome = { _ in #expect(host.takeOutput().isEmpty) }
    host.send("a\nb".utf8)
    host.endInput()
    while worker.turn() == .served { _ = host.takeOutput() }
    #expect(pendingWrites.kept.last == 2)
    #expect(takeText() == "1 b\n")
  }

  @Test func whatATimerSaysIsKeptBefore() {
    var worker = worker()
    host.send("+5\n".utf8)
    _ = worker.turn()
    _ = host.takeOutput()
    pendingWrites.hasCome = { _ in #expect(host.takeOutput().isEmpty) }
    clock.move(to: Instant(nanoseconds: 9))
    _ = worker.turn()
    #expect(takeText() == "ring 0\n")
    #expect(pendingWrites.kept.count == 2)
  }

  @Test func repliesBeyondTheOutboxAreKeptPieceByPiece() {
    var worker = worker()
    var keptCount = 0
    pendingWrites.hasCome = { servedCount in
      let leftCount = host.takeOutput().count { $0 == LineFeed.byte }
      #expect(leftCount <= keptCount)
      keptCount = servedCount
    }
    let line = String(repeating: "y", count: 30_000)
    host.send(String(repeating: line + "\n", count: 30).utf8)
    while worker.turn() == .served {}
    #expect(pendingWrites.kept.last == 30)
    #expect(pendingWrites.kept.count > 3)
  }

  @Test func whatCannotBeKeptIsNotAnsweredAndEndsThePipeline() {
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
    #expect(host.takeOutput().isEmpty)
    // Nor is anything kept that came later.
    #expect(pendingWrites.kept == [1])
  }

  @Test func aServiceThatCannotGoOnEndsThePipelineUnanswered() {
    var worker = Pipeline(WordService(clock: clock, failingLine: 1), on: host).soleWorker()
    host.send("a\nb\nc\n".utf8)
    while worker.turn() == .served {}
    #expect(worker.turn() == .ended(.serviceFailed(ServiceFailure("line 1"))))
    #expect(host.takeOutput().isEmpty)
    #expect(PipelineEnd.serviceFailed(ServiceFailure("line 1")).problem == "line 1")
  }
}
