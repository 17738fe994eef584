import FastJSONCoding
import Maelstrom
import TestSupport
import Testing

@testable import MKChallenges

/// The registers of lin-kv, on whole clusters in virtual time.
@Suite struct RegistersTests {
  private static let program: @Sendable (isolated Node) -> Void = {
    RaftServer<Registers>.program($0)
  }

  /// Covers partitions, loss, duplication, delay, pauses and restarts, as long as more than half of
  /// the nodes retain their state.
  @Test(arguments: [3, 5])
  func clustersAreLinearizableUnderEveryFault(_ nodeCount: Int) throws {
    let cluster = FaultyCluster()
    try Network.simulate(seeds: Effort.rounds(2), nodes: nodeCount, cluster.program, cluster.run)
  }

  @Test func theProtocolIsThatOfMaelstromsService() throws {
    for nodeCount in [1, 3] {
      let network = try Network.simulated(seed: 1, nodes: nodeCount, Self.program)
      let client = network.client()
      let last = network.names[nodeCount - 1]
      let key = try json(#"{"a":[1.0],"b":"é"}"#)
      let sameKey = try json(#"{"b":"\u00e9", "a":[1.0]}"#)

      func expect(
        _ code: ErrorCode?, _ type: String,
        _ members: KeyValuePairs<String, any Encodable & Sendable>
      ) throws {
        let found = try errorCode { try client.call(type, members, to: last) }
        #expect(found == code, "\(type) \(members)")
      }

      let create = "create_if_not_exists"
      try expect(.keyDoesNotExist, "read", ["key": key])
      try expect(.keyDoesNotExist, "cas", ["key": key, "from": 1, "to": 2])
      try expect(nil, "cas", ["key": key, "from": 1, "to": 2, create: true])
      try expect(.preconditionFailed, "cas", ["key": sameKey, "from": 1, "to": 3])
      try expect(.preconditionFailed, "cas", ["key": key, "from": 1, "to": 3, create: true])
      try expect(nil, "cas", ["key": sameKey, "from": 2, "to": RawJSON.null])
      #expect(try client.call("read", ["key": key], to: "n0")["value"] == .null)
      try expect(nil, "write", ["key": RawJSON.null, "value": sameKey])
      #expect(try client.call("read", ["key": RawJSON.null], to: "n0")["value"] == sameKey)
      try expect(.malformedRequest, "write", ["key": 1])
      try expect(.malformedRequest, "write", ["value": 1])
      try expect(.malformedRequest, "cas", ["key": 1, "from": 1])
      try expect(.notSupported, "append", ["term": 1])
    }
  }

  /// Any value that one node accepts from a client must be decodable by the others.
  @Test func aValueTooDeepForOtherNodesIsRefused() throws {
    let network = try Network.simulated(seed: 1, nodes: 3, Self.program)
    let client = network.client()
    for depth in [480] + Array(490...515) + [1_022] {
      let value = try json(nestedArrays(depth))
      do {
        try client.call("write", ["key": 1, "value": value], to: "n1")
        #expect(try client.call("read", ["key": 1], to: "n2")["value"] == value)
      } catch let error as RPCError {
        #expect(error.code == .malformedRequest && depth > 480, "\(error)")
      }
      try client.call("write", ["key": 2, "value": depth], to: "n2")
    }
  }

  @Test func aSingleNodeAnswersAtOnce() throws {
    let network = try Network.simulated(seed: 1, nodes: 1, Self.program)
    let client = network.client()
    try client.call("write", ["key": 1, "value": 1], to: "n0")
    #expect(network.time == .zero)
    #expect(try client.call("read", ["key": 1], to: "n0").value("value", as: Int.self) == 1)
    #expect(network.time == .zero)
    #expect(network.serverMessageCount == 0)
  }
}
