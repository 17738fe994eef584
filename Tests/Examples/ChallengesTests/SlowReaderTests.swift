import FastJSONCoding
import Maelstrom
import TestSupport
import Testing

@testable import Challenges

/// A node whose output is read slowly, as by a busy Maelstrom, answers in time all the same, and does not say
/// the same thing again and again.
@Suite struct SlowReaderTests {
  /// Two requests of a workload: the first changes something, if there is anything to change.
  static func requests(of workload: String, _ number: Int) throws -> [Body] {
    func transaction(_ steps: String) throws -> Body {
      Body("txn", ["txn": try json("[\(steps)]")])
    }
    switch workload {
    case "echo": return [Body("echo", ["echo": number]), Body("echo", ["echo": "again"])]
    case "unique-ids": return [Body("generate"), Body("generate")]
    case "broadcast": return [Body("broadcast", ["message": number]), Body("read")]
    case "g-set": return [Body("add", ["element": number]), Body("read")]
    case "txn-rw-register":
      return [try transaction(#"["w",1,\#(number)]"#), try transaction(#"["r",1,null]"#)]
    case "txn-list-append":
      return [try transaction(#"["append",1,\#(number)]"#), try transaction(#"["r",1,null]"#)]
    case "lin-kv": return [Body("write", ["key": 1, "value": number]), Body("read", ["key": 1])]
    default: return [Body("add", ["delta": 1]), Body("read")]
    }
  }

  /// Has clients ask the first node, whose output is read slowly, and another one twice a second each.
  static func run(
    _ challenge: Challenge, nodes: Int, linesPerSecond: Int?
  ) throws -> (wait: Duration, openCount: Int, messageCount: Int) {
    let network = try Network.simulated(seed: 1, nodes: nodes, challenge.program(Options()))
    network.latency = .constant(.milliseconds(10))
    if let linesPerSecond {
      network.readOutput(of: "n0", every: .seconds(1) / linesPerSecond)
    }
    let client = network.client()
    for second in 0..<(Effort.isExhaustive ? 20 : 8) {
      for name in ["n0", network.names[second % nodes]] {
        for body in try requests(of: challenge.name, second) { try client.send(body, to: name) }
      }
      network.run(for: .seconds(1))
    }
    network.run(for: .seconds(Effort.isExhaustive ? 10 : 4))
    return (client.longestWait, client.openCount, network.serverMessageCount)
  }

  /// Maelstrom's clients wait for five seconds, and then its network listens no more to the node.
  @Test(arguments: Challenge.all)
  func clientsAreAnsweredInTimeAndNothingIsSaidMoreOften(challenge: Challenge) throws {
    let nodes = challenge.name == "broadcast" ? 25 : 5
    let usual = try Self.run(challenge, nodes: nodes, linesPerSecond: nil)
    let slow = try Self.run(challenge, nodes: nodes, linesPerSecond: 12)
    #expect(slow.openCount == 0)
    #expect(slow.wait < .seconds(4))
    #expect(Double(slow.messageCount) <= 1.2 * Double(usual.messageCount))
  }
}
