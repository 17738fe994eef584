import Testing

@testable import Maelstrom

/// A cancellation ends a call or a sleep at whichever step it arrives, and does not withdraw a call that has begun.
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

  /// Cancels an operation at each of many steps, each time on a new node that logs "ended" when it has ended.
  private func cancelAtEachStep(
    sendsImmediately: Bool, _ operation: @escaping @Sendable (isolated Node) async throws -> Void,
    check: (_ logLines: [String], _ output: [String], _ step: Comment) -> Void
  ) throws {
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
                  try await operation(node)
                }
                await Suspender().suspend(yieldCount: yieldCount, callCount: callCount)
                group.cancelAll()
                do { try await group.next() } catch is CancellationError { node.writeLog("ended") }
              }
            }
          }
          let output = transcript.initialize()
          let logLines = transcript.logLines
          let released = transcript.send(#"{"type":"answer","in_reply_to":0}"#)
          check(logLines, output + released, "\((childYieldCount, yieldCount, callCount))")
        }
      }
    }
  }

  @Test(arguments: ["call", "sleep"], [true, false])
  func noCancellationIsLost(operation: String, sendsImmediately: Bool) throws {
    try cancelAtEachStep(sendsImmediately: sendsImmediately) { node in
      if operation == "sleep" { return try await node.sleep(for: .seconds(60)) }
      _ = try await node.call("read", to: "n1", retry: .idempotent())
    } check: { logLines, _, step in
      #expect(logLines == ["ended"], step)
    }
  }

  @Test(arguments: [true, false])
  func aCallIsSentUnlessItsTaskWasAlreadyCancelled(sendsImmediately: Bool) throws {
    try cancelAtEachStep(sendsImmediately: sendsImmediately) { node in
      if !Task.isCancelled { node.writeLog("began") }
      _ = try await node.call(Body("read"), to: "n1", retry: .idempotent())
    } check: { logLines, output, step in
      #expect(output.count { $0.contains("read") } == logLines.count { $0 == "began" }, step)
    }
  }

  /// A call sends its message in the body of `Waiter.wait`, and can be cancelled on its way there.
  @Test func aCancelledTaskStillRunsTheBodyOfItsWait() throws {
    let transcript = try Transcript { node in
      node.onInit {
        withUnsafeCurrentTask { $0?.cancel() }
        node.writeLog(try await Waiter.wait(on: node.executor) { $0.resume(.success("ran")) })
      }
    }
    #expect(transcript.logLines == ["ran"])
  }

  @Test func aTaskThatIsAlreadyCancelledSendsNothing() throws {
    let transcript = try Transcript { node in
      node.on("start") { _ in
        withUnsafeCurrentTask { $0?.cancel() }
        do { _ = try await node.call("read", to: "n1") } catch is CancellationError {
          node.writeLog("ended")
        }
        return .nothing
      }
    }
    #expect(transcript.send(#"{"type":"start"}"#) == [])
    #expect(transcript.logLines == ["ended"])
  }

  /// A loop that ignores the error never lets a queued job run, so each such job would stay in memory.
  @Test(arguments: ["call", "sleep"])
  func aTaskThatIsAlreadyCancelledQueuesNoJob(operation: String) throws {
    let transcript = try Transcript { node in
      node.onInit {
        withUnsafeCurrentTask { $0?.cancel() }
        do {
          if operation == "sleep" { return try await node.sleep(for: .zero) }
          _ = try await node.call(Body("read"), to: "n1")
        } catch is CancellationError {
          node.writeLog(node.executor.hasJobs ? "ended with a queued job" : "ended")
        }
      }
    }
    #expect(transcript.logLines == ["ended"])
  }

  @Test func aCancelledSleepLeavesNoTimer() throws {
    try cancelAtEachStep(sendsImmediately: true) { node in
      defer { node.writeLog(node.timers.nextDeadline == nil ? "no timer" : "timer") }
      try await node.sleep(for: .seconds(60))
    } check: { logLines, _, step in
      #expect(logLines == ["no timer", "ended"], step)
    }
  }
}
