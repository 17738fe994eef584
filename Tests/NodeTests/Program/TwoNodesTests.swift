import Foundation
import TestSupport
import Testing

/// Two processes replicate through a router, as they do under Maelstrom.
@Suite(.waiting) struct TwoNodesTests {
  /// Forwards lines between two nodes, and returns those for clients.
  private final class Router {
    let nodes: [NodeProcess]
    var isPartitioned = false
    private(set) var forwardedCount = 0
    private var number = 0

    init() throws {
      nodes = try (0..<2).map { _ in try NodeProcess(["--replication-interval", "5"]) }
      for node in 0..<2 {
        let body = #""type":"init","node_id":"n\#(node)","node_ids":["n0","n1"]"#
        #expect(try ask(node, body).contains(#""type":"init_ok""#))
      }
    }

    /// Sends a client request to a node and returns its reply, forwarding peer messages in the
    /// meantime.
    func ask(_ node: Int, _ body: String) throws -> String {
      number += 1
      try nodes[node].write(
        #"{"src":"c1","dest":"n\#(node)","body":{\#(body),"msg_id":\#(number)}}"# + "\n")
      while true {
        let line = try nodes[node].readLine()
        if try !forward(line) { return line }
      }
    }

    /// Forwards a line if it is addressed to a node, and returns whether it was.
    private func forward(_ line: String) throws -> Bool {
      guard let receiver = line.firstMatch(of: /"dest":"n([01])"/).flatMap({ Int($0.1) }) else {
        return false
      }
      forwardedCount += 1
      if !isPartitioned { try nodes[receiver].write(line + "\n") }
      return true
    }

    /// Forwards all pending lines.
    func forward() throws {
      for node in nodes {
        while node.isReadable(within: 0.005) {
          let isMessage = try forward(try node.readLine())
          #expect(isMessage)
        }
      }
    }
  }

  @Test func bothNodesShowAllRecordsAfterAPartition() throws {
    let router = try Router()
    router.isPartitioned = true
    for value in 0..<50 {
      for node in 0..<2 {
        let reply = try router.ask(node, #""type":"send","key":"k","msg":\#(value * 2 + node)"#)
        #expect(reply.contains(#""offset":\#(value * 2 + node)"#))
      }
    }
    router.isPartitioned = false
    let records = (0..<100).map { "[\($0),\($0)]" }.joined(separator: ",")
    let end = Date().addingTimeInterval(30)
    for node in 0..<2 {
      var reply = ""
      while !reply.contains(#""msgs":{"k":[\#(records)]}"#), Date() < end {
        try router.forward()
        reply = try router.ask(node, #""type":"poll","offsets":{"k":0}"#)
      }
      #expect(reply.contains(#""msgs":{"k":[\#(records)]}"#))
    }
    // Afterwards the nodes stop sending messages.
    var count = 0
    repeat {
      count = router.forwardedCount
      for _ in 0..<40 { try router.forward() }
    } while router.forwardedCount != count && Date() < end
    #expect(router.forwardedCount == count)
    for node in router.nodes { try node.end() }
  }
}
