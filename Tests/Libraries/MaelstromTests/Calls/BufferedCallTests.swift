import Testing

@testable import Maelstrom

/// The time limits of a call begin when its message leaves the node's buffer.
@Suite struct BufferedCallTests {
  /// A node that calls n1 after `delay`, or in `onInit` if that is nil, and logs when the call fails.
  private func caller(
    after delay: Duration? = nil, retry: Retry = .never, _ options: NodeOptions = NodeOptions()
  ) throws -> Transcript {
    let transcript = try Transcript(options, isInitialized: false) { node in
      nonisolated(nonsending) func call(_ node: Node) async {
        do {
          _ = try await node.call("read", to: "n1", timeout: .milliseconds(100), retry: retry)
        } catch {
          await node.writeLog("\(Int(node.time / .milliseconds(1)))")
        }
      }
      if let delay {
        node.after(delay) { await call(node) }
      } else {
        node.onInit { await call(node) }
      }
    }
    transcript.initialize()
    return transcript
  }

  @Test func aCallInOnInitSucceedsOnAQuietNode() throws {
    let network = try Network.simulated(seed: 1, nodes: 1) { node in
      node.onInit {
        let store = KeyValueStore(.linearizable, of: node)
        node.writeLog("epoch \(try await store.update("epoch", from: 0) { $0 + 1 })")
      }
    }
    network.run(for: .seconds(5))
    #expect(network.logLines == ["n0: epoch 1"])
  }

  @Test(arguments: [(nil, 1_100), (0, 1_100), (950, 1_100), (1_200, 1_300)] as [(Int?, Int)])
  func anUnansweredCallTimesOutAfterItsRelease(delay: Int?, end: Int) throws {
    let transcript = try caller(after: delay.map { .milliseconds($0) })
    #expect(transcript.wait(.seconds(2)).count == 1)
    #expect(transcript.logLines == ["\(end)"])
  }

  @Test func theLimitOfARetryBeginsAtTheRelease() throws {
    let transcript = try caller(retry: .idempotent(for: .milliseconds(500)))
    #expect(transcript.wait(.seconds(1)).count == 1)
    #expect(!transcript.wait(.seconds(1)).isEmpty)
    #expect(transcript.logLines == ["1500"])
  }

  @Test func aMessageReleasesTheCallEarly() throws {
    let transcript = try caller()
    transcript.wait(.milliseconds(300))
    #expect(transcript.send(#"{"type":"answer","in_reply_to":0}"#).count == 1)
    transcript.wait(.seconds(2))
    #expect(transcript.logLines == ["400"])
  }

  @Test func withoutBufferingTheTimeoutBeginsAtOnce() throws {
    var options = NodeOptions()
    options.sendsImmediately = true
    let transcript = try caller(options)
    transcript.wait(.seconds(2))
    #expect(transcript.logLines == ["100"])
  }

  @Test func aBufferedCallCanBeCancelled() throws {
    let transcript = try Transcript(isInitialized: false) { node in
      node.onInit {
        try await withThrowingTaskGroup { group in
          group.addTask { _ = try await node.call("read", to: "n1", retry: .idempotent()) }
          try await node.sleep(for: .milliseconds(5))
          group.cancelAll()
          do { try await group.next() } catch is CancellationError { node.writeLog("cancelled") }
        }
      }
    }
    transcript.initialize()
    transcript.wait(.milliseconds(5))
    #expect(transcript.logLines == ["cancelled"])
    // Its message still leaves the buffer, but is not repeated.
    #expect(transcript.wait(.seconds(4)).count == 1)
  }
}
