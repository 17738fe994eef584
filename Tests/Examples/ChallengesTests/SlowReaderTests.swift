import FastJSONCoding
import Maelstrom
import TestSupport
import Testing

@testable import MKChallenges

/// A node whose output is read slowly, as by a busy Maelstrom, still replies in time and does not
/// send redundant messages.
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

  /// Sends two requests per second each to the first node, whose output is read slowly, and to
  /// another node.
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

  /// Maelstrom's clients time out after five seconds, after which its network ignores the node.
  @Test(arguments: Challenge.all)
  func clientsAreAnsweredInTimeWithoutExtraMessages(challenge: Challenge) throws {
    let nodes = challenge.name == "broadcast" ? 25 : 5
    let normal = try Self.run(challenge, nodes: nodes, linesPerSecond: nil)
    let slow = try Self.run(challenge, nodes: nodes, linesPerSecond: 12)
    #expect(slow.openCount == 0)
    #expect(slow.wait < .seconds(4))
    #expect(Double(slow.messageCount) <= 1.2 * Double(normal.messageCount))
  }
}
