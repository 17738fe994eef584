import MKPlatform
import TestSupport

@testable import Maelstrom

/// A node on a simulated host, line by line.
final class Transcript {
  let clock: SimulatedClock
  let simulated: SimulatedNode

  /// A node of the name n0, one of three, that has got `init` and a first message by default.
  init(
    _ options: NodeOptions = NodeOptions(), isInitialized: Bool = true,
    clock: SimulatedClock = SimulatedClock(),
    _ program: @Sendable (isolated Node) throws -> Void
  ) throws {
    self.clock = clock
    simulated = try SimulatedNode(options, on: clock, seed: 1, program)
    guard isInitialized else { return }
    initialize()
    send(#"{"type":"answer","in_reply_to":0}"#, from: "c9")
  }

  /// What the node has written to standard error.
  var logLines: [String] { simulated.host.logLines }

  @discardableResult func initialize() -> [String] {
    send(
      #"{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0","n1","n2"]}"#, from: "c0")
  }

  /// Sends a body, and returns the lines that the node writes.
  @discardableResult func send(_ body: String, from source: String = "c1") -> [String] {
    line("{\"src\":\"\(source)\",\"dest\":\"n0\",\"body\":\(body)}")
  }

  func line(_ text: String) -> [String] {
    simulated.serve(Array("\(text)\n".utf8)).lines
  }

  /// Lets time pass, a millisecond at a time, and returns the lines that the node writes.
  @discardableResult func wait(_ duration: Duration) -> [String] {
    var output: [String] = []
    let end = clock.now + duration.nanoseconds
    while clock.now < end {
      clock.move(to: min(end, clock.now + 1_000_000))
      output += simulated.serve([]).lines
    }
    return output
  }
}
