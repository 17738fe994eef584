import FastJSONCoding
import Maelstrom

extension RawJSON {
  /// The longest value that is sent to other nodes; several must fit into one line.
  private static let toldByteCountMax = 8 << 20
  /// How many containers may stand around it there.
  private static let depthAround = 16

  /// Whether other nodes can decode the value inside a message of this node.
  ///
  /// Otherwise it would be sent again and again, and block everything that is sent with it.
  var canBeTold: Bool {
    // Each container takes two bytes, so what is short is not deep.
    guard bytes.count >= 2 * (FastJSONDecoder.maximumDepth - Self.depthAround) else { return true }
    guard bytes.count <= Self.toldByteCountMax else { return false }
    let opening = Array(repeating: UInt8(ascii: "["), count: Self.depthAround)
    let closing = Array(repeating: UInt8(ascii: "]"), count: Self.depthAround)
    return (try? FastJSONDecoder().decode(RawJSON.self, from: opening + bytes + closing)) != nil
  }

  /// Refuses a client's value that other nodes could not be told.
  func requireTellable() throws(RPCError) {
    guard canBeTold else {
      throw RPCError(.malformedRequest, "too long, or nested too deeply, to be told other nodes")
    }
  }
}
