import LogStore
import MKPlatform
import Maelstrom
import TestSupport
import Testing

@testable import MKNode

/// A few nodes whose messages the test delivers explicitly.
final class ManualCluster {
  let clock = SimulatedClock()
  private(set) var nodes: [SimulatedNode] = []
  let states: [NodeState]
  /// The messages between nodes that have not been delivered yet.
  var inFlight: [(to: Int, line: String)] = []
  private var options = ClusterOptions()

  /// Nodes n0, n1 and so on, whose incarnations are numbered from 100 on.
  init(
    nodeCount: Int, logByteCountMax: Int = .max, syncPolicy: Journal.SyncPolicy = .always,
    _ configure: (inout ClusterOptions) -> Void = { _ in }
  ) {
    configure(&options)
    states = (0..<nodeCount).map { _ in NodeState(syncPolicy: syncPolicy) }
    for index in states.indices { restart(index, logByteCountMax: logByteCountMax) }
  }

  /// Starts a node from its journal; each start offers it an incarnation that is 100 higher.
  func restart(
    _ index: Int, logByteCountMax: Int = .max,
    _ configure: (inout ClusterOptions) -> Void = { _ in }
  ) {
    var options = options
    options.incarnation = Int64(100 + index + 100 * states[index].startCount)
    configure(&options)
    let node = SimulatedNode(on: clock, options, states[index], logByteCountMax: logByteCountMax)
    if index < nodes.count { nodes[index] = node } else { nodes.append(node) }
    let names = states.indices.map { "\"n\($0)\"" }.joined(separator: ",")
    _ = ask(index, #""type":"init","node_id":"n\#(index)","node_ids":[\#(names)]"#)
  }

  deinit {
    #expect(states.flatMap(\.failures).isEmpty)
  }

  /// Sends the members of a body to a node as a client, and returns the replies.
  func ask(_ node: Int, _ body: String) -> [String] {
    receive(#"{"src":"c1","dest":"n\#(node)","body":{\#(body),"msg_id":2}}"#, to: node)
  }

  func expect(_ node: Int, _ turn: Turn, at location: SourceLocation = #_sourceLocation) {
    let reply = #"{"src":"n\#(node)","dest":"c1","body":{\#(turn.reply),"in_reply_to":2}}"#
    expectSame(ask(node, turn.request), [reply], at: location)
  }

  /// Passes a line to a node, queues its messages to other nodes, and returns the remaining output.
  func receive(_ line: String, to node: Int) -> [String] {
    route(nodes[node].serve(Array((line + "\n").utf8)))
  }

  private func route(_ output: [UInt8]) -> [String] {
    var others: [String] = []
    for line in output.lines {
      if let receiver = line.firstMatch(of: /"dest":"n(\d)"/), let index = Int(receiver.1) {
        inFlight.append((index, line))
      } else {
        others.append(line)
      }
    }
    return others
  }

  /// Ends the input of a node, and queues its last messages.
  func stop(_ node: Int) {
    nodes[node].host.endInput()
    _ = route(nodes[node].serve([]))
  }

  /// Lets time pass.
  func wait(milliseconds: Int64) {
    clock.move(to: clock.now.advanced(byNanoseconds: milliseconds * 1_000_000))
    for node in nodes { _ = route(node.serve([])) }
  }

  /// Delivers messages for a while, including new ones, and returns them in order.
  ///
  /// - Parameter network: returns a line as it arrives, or nil if it is lost.
  @discardableResult
  func deliver(
    milliseconds: Int64 = 2_000, through network: (String) -> String? = { $0 }
  ) -> [String] {
    var passed: [String] = []
    for _ in 0..<milliseconds / 10 {
      let due = inFlight
      inFlight = []
      for (receiver, line) in due {
        passed.append(line)
        if let line = network(line) { _ = receive(line, to: receiver) }
      }
      wait(milliseconds: 10)
    }
    return passed
  }

  /// Delivers messages until a node has become a member, and no longer.
  func deliver(untilMember node: Int, through network: (String) -> String? = { $0 }) {
    for _ in 0..<10_000 where states[node].membership != .member {
      deliver(milliseconds: 10, through: network)
    }
    #expect(states[node].membership == .member)
  }
}

/// Whether a line is a message between these two nodes of a `ManualCluster`, in this direction.
func goes(_ line: String, from sender: Int, to receiver: Int) -> Bool {
  line.contains(#""src":"n\#(sender)","dest":"n\#(receiver)""#)
}
