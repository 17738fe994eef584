import FastJSONCoding
import Maelstrom

/// One step of a transaction, as it appears in a message: `["r", 3, null]`, `["w", 3, 17]`, or
/// `["append", 3, 17]`.
struct Step: Codable, Sendable {
  enum Function: String {
    case read = "r"
    case write = "w"
    case append
  }

  let function: Function
  /// The function, key and value, byte for byte.
  private(set) var parts: [RawJSON]

  var key: RawJSON { parts[1] }
  /// The written value; for a read, null in the request and the result in the reply.
  var value: RawJSON {
    get { parts[2] }
    set { parts[2] = newValue }
  }

  init(_ parts: [RawJSON]) throws(RPCError) {
    guard parts.count == 3, let name = try? parts[0].decode(String.self),
      let function = Function(rawValue: name)
    else {
      throw RPCError(
        .malformedRequest, #"a step is ["r",KEY,null], ["w",KEY,VALUE] or ["append",KEY,VALUE]"#)
    }
    self.function = function
    self.parts = parts
  }

  init(from decoder: any Decoder) throws {
    try self.init(decoder.singleValueContainer().decode([RawJSON].self))
  }

  func encode(to encoder: any Encoder) throws {
    var container = encoder.singleValueContainer()
    try container.encode(parts)
  }
}

extension [Step] {
  /// Parses the steps of a client's message.
  init(of message: Message) throws(RPCError) {
    self = try message.value("txn", as: [[RawJSON]].self).map(Step.init)
  }

  /// The reply body, which includes the results of the reads.
  var reply: Body { Body("txn_ok", ["txn": map(\.parts)]) }

  /// The maximum number of bytes that a transaction may read, which is below the line limit.
  private static var readByteCountMax: Int { 32 << 20 }

  /// Rejects a transaction whose reply would be too large, such as one that reads a long list a
  /// thousand times.
  ///
  /// - Parameters:
  ///   - keys: the key of each step.
  ///   - byteCount: returns the size of a key's value before the transaction.
  func requireShortReply(
    _ keys: [JSONIdentity], _ byteCount: (JSONIdentity) -> Int
  ) throws(RPCError) {
    // A read returns at most the previous value plus everything that the transaction writes.
    let writtenByteCount = reduce(0) { $0 + $1.value.bytes.count + 1 }
    var upperBound = 0
    for index in indices where self[index].function == .read {
      upperBound += byteCount(keys[index]) + writtenByteCount
    }
    guard upperBound > Self.readByteCountMax else { return }
    guard readByteCount(keys, byteCount) <= Self.readByteCountMax else {
      throw RPCError(.malformedRequest, "the transaction reads more than fits into a reply")
    }
  }

  /// How many bytes the steps read.
  private func readByteCount(_ keys: [JSONIdentity], _ byteCount: (JSONIdentity) -> Int) -> Int {
    var written: [JSONIdentity: Int] = [:]
    var readByteCount = 0
    for (step, key) in zip(self, keys) {
      switch step.function {
      case .read: readByteCount += written[key] ?? byteCount(key)
      case .write: written[key] = step.value.bytes.count
      case .append: written[key, default: byteCount(key)] += step.value.bytes.count + 1
      }
    }
    return readByteCount
  }
}
