import Maelstrom
import Platform
import TestSupport
import Testing

@testable import Node

/// A few nodes whose messages a test passes on by hand.
final class ManualCluster {
  let clock = SimulatedClock()
  private(set) var nodes: [SimulatedNode] = []
  let states: [NodeState]
  /// Messages of nodes to nodes that were not passed on yet.
  var mail: [(to: Int, line: String)] = []
  private var options = ClusterOptions()

  /// Nodes n0, n1 and so on, whose incarnations are numbered from 100 on.
  init(
    nodeCount: Int, logByteCountMax: Int = .max,
    _ configure: (inout ClusterOptions) -> Void = { _ in }
  ) {
    configure(&options)
    states = (0..<nodeCount).map { _ in NodeState(hasJournal: true) }
    for index in states.indices { restart(index, logByteCountMax: logByteCountMax) }
  }

  /// Starts a node from its journal; each wipe of that adds 100 to its incarnation.
  func restart(
    _ index: Int, logByteCountMax: Int = .max,
    _ configure: (inout ClusterOptions) -> Void = { _ in }
  ) {
    var options = options
    options.incarnation = Int64(100 + index + 100 * states[index].wipeCount)
    configure(&options)
    let node = SimulatedNode(on: clock, options, states[index], logByteCountMax: logByteCountMax)
    if index < nodes.count { nodes[index] = node } else { nodes.append(node) }
    let names = states.indices.map { "\"n\($0)\"" }.joined(separator: ",")
    _ = ask(index, #""type":"init","node_id":"n\#(index)","node_ids":[\#(names)]"#)
  }

  /// Sends the members of a body to a node as a client, and returns the replies.
  func ask(_ node: Int, _ body: String) -> [String] {
    give(#"{"src":"c1","dest":"n\#(node)","body":{\#(body),"msg_id":2}}"#, to: node)
  }

  func expect(_ node: Int, _ turn: Turn, at location: SourceLocation = #_sourceLocation) {
    let reply = #"{"src":"n\#(node)","dest":"c1","body":{\#(turn.reply),"in_reply_to":2}}"#
    expectSame(ask(node, turn.request), [reply], at: location)
  }

  /// Gives a node a line; its messages to nodes are kept, all others returned.
  func give(_ line: String, to node: Int) -> [String] {
    sort(nodes[node].serve(Array((line + "\n").utf8)))
  }

  private func sort(_ output: [UInt8]) -> [String] {
    var others: [String] = []
    for line in output.lines {
      if let receiver = line.firstMatch(of: /"dest":"n(\d)"/), let place = Int(receiver.1) {
        mail.append((place, line))
      } else {
        others.append(line)
      }
    }
    return others
  }

  /// Lets time pass.
  func wait(milliseconds: Int64) {
    clock.move(to: clock.now.advanced(byNanoseconds: milliseconds * 1_000_000))
    for node in nodes { _ = sort(node.serve([])) }
  }

  /// Passes messages on for a while, those that arise too, and gives them in order.
  ///
  /// - Parameter network: returns a line as it arrives, or nil if it is lost.
  @discardableResult
  func passOn(
    milliseconds: Int64 = 2_000, through network: (String) -> String? = { $0 }
  ) -> [String] {
    var passed: [String] = []
    for _ in 0..<milliseconds / 10 {
      let due = mail
      mail = []
      for (receiver, line) in due {
        passed.append(line)
        if let line = network(line) { _ = give(line, to: receiver) }
      }
      wait(milliseconds: 10)
    }
    return passed
  }
}
