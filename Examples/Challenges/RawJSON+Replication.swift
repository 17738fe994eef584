import FastJSONCoding
import Maelstrom

extension RawJSON {
  /// The longest value that is sent to other nodes; several must fit into one line.
  private static let replicatedByteCountMax = 8 << 20
  /// The maximum number of containers that enclose the value in a message.
  private static let enclosingDepth = 16

  /// Whether other nodes can decode the value inside a message of this node.
  ///
  /// An undecodable value would be retransmitted forever, and block everything that is sent with
  /// it.
  var isReplicable: Bool {
    // Each container takes two bytes, so a short value cannot be deeply nested.
    guard bytes.count >= 2 * (FastJSONDecoder.maximumDepth - Self.enclosingDepth) else {
      return true
    }
    guard bytes.count <= Self.replicatedByteCountMax else { return false }
    let opening = Array(repeating: UInt8(ascii: "["), count: Self.enclosingDepth)
    let closing = Array(repeating: UInt8(ascii: "]"), count: Self.enclosingDepth)
    return (try? FastJSONDecoder().decode(RawJSON.self, from: opening + bytes + closing)) != nil
  }

  /// Rejects a client's value if other nodes could not decode it.
  func requireReplicable() throws(RPCError) {
    guard isReplicable else {
      throw RPCError(.malformedRequest, "the value is too long or too deeply nested to replicate")
    }
  }
}
