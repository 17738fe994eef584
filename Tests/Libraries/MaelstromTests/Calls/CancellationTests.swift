import Testing

@testable import Maelstrom

/// A cancellation ends a call or a sleep at whichever step it arrives.
///
/// The steps differ between debug and optimised builds, so `scripts/test --release` is a separate check.
@Suite struct CancellationTests {
  /// Yields and calls of an actor take different numbers of jobs, so their mixtures reach every step.
  private actor Suspender {
    private func step() {}

    nonisolated(nonsending) func suspend(yieldCount: Int, callCount: Int) async {
      for _ in 0..<yieldCount { await Task.yield() }
      for _ in 0..<callCount { await step() }
    }
  }

  @Test(arguments: ["call", "sleep"], [true, false])
  func noCancellationIsLost(operation: String, sendsImmediately: Bool) throws {
    var options = NodeOptions()
    options.sendsImmediately = sendsImmediately
    for childYieldCount in 0..<3 {
      for yieldCount in 0..<8 {
        for callCount in 0..<8 {
          let transcript = try Transcript(options, isInitialized: false) { node in
            node.onInit {
              try await withThrowingTaskGroup(of: Void.self) { group in
                group.addTask {
                  for _ in 0..<childYieldCount { await Task.yield() }
                  if operation == "sleep" { return try await node.sleep(for: .seconds(60)) }
                  _ = try await node.call("read", to: "n1", retry: .idempotent())
                }
                await Suspender().suspend(yieldCount: yieldCount, callCount: callCount)
                group.cancelAll()
                do { try await group.next() } catch is CancellationError { node.writeLog("ended") }
              }
            }
          }
          transcript.initialize()
          #expect(transcript.logLines == ["ended"], "\((childYieldCount, yieldCount, callCount))")
        }
      }
    }
  }
}
