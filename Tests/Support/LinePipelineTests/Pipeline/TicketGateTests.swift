import Foundation
import TestSupport
import Testing

@testable import MKLinePipeline

/// Everybody passes in the order of the numbers, sees what those before have done, and nobody waits
/// for ever.
@Suite struct TicketGateTests {
  /// A gate, and what only whoever has the turn touches.
  private final class Guarded: @unchecked Sendable {
    let gate = TicketGate()
    var passed: [Int] = []
  }

  /// Passes `count` numbers through a row of gates, by threads that take the numbers in turn.
  private func expectOrder(
    of count: Int, threadCount: Int, gateCount: Int = 1,
    pause: @escaping @Sendable (Int, borrowing TicketGate) -> Void = { _, _ in }
  ) throws {
    let stages = (0..<gateCount).map { _ in Guarded() }
    let done = DispatchSemaphore(value: 0)
    for first in 0..<threadCount {
      Thread.detachNewThread {
        for number in stride(from: first, to: count, by: threadCount) {
          for stage in stages {
            stage.gate.wait(for: number)
            stage.passed.append(number)
            pause(number, stage.gate)
            stage.gate.pass()
          }
        }
        done.signal()
      }
    }
    for _ in 0..<threadCount { try #require(done.wait(timeout: .now() + 600) == .success) }
    for stage in stages { #expect(stage.passed == Array(0..<count)) }
  }

  /// Two gates are the stages of a pipeline: a number passes the second while the next is at the first.
  @Test(arguments: [(1, 1), (2, 1), (3, 1), (7, 1), (2, 2)])
  func numbersPassInTheirOrder(threadCount: Int, gateCount: Int) throws {
    try expectOrder(of: Effort.rounds(3_000), threadCount: threadCount, gateCount: gateCount)
  }

  /// Each turn but the last ends only when the other thread has stopped spinning.
  @Test func sleepersAreWoken() throws {
    let count = 10_000
    try expectOrder(of: count, threadCount: 2) { number, gate in
      while number < count - 1, !gate.hasSleepers { usleep(1) }
    }
  }

  /// The other thread may be spinning, about to sleep or asleep when a turn ends.
  @Test func turnsOfVaryingLengthPassInTheirOrder() throws {
    try expectOrder(of: 3_000, threadCount: 2) { number, _ in
      if number % 3 == 0 { usleep(UInt32(number % 150)) }
    }
  }

  @Test func theHolderOfTheCurrentTicketDoesNotWait() {
    let done = DispatchSemaphore(value: 0)
    Thread.detachNewThread {
      let gate = TicketGate()
      for number in 0..<10 {
        gate.wait(for: number)
        gate.wait(for: number)
        gate.pass()
      }
      gate.wait(for: 10)
      done.signal()
    }
    #expect(done.wait(timeout: .now() + 60) == .success)
  }
}
