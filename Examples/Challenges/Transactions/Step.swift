import FastJSONCoding
import Maelstrom

/// One step of a transaction, as it stands in a message: `["r", 3, null]`, `["w", 3, 17]`, or
/// `["append", 3, 17]`.
struct Step: Codable, Sendable {
  enum Function: String {
    case read = "r"
    case write = "w"
    case append
  }

  let function: Function
  /// The three parts of it, byte for byte.
  private(set) var parts: [RawJSON]

  var key: RawJSON { parts[1] }
  /// What is written; of a read, null in the request and what was read in the reply.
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
  /// The steps that a client's message asks for.
  init(of message: Message) throws(RPCError) {
    self = try message.value("txn", as: [[RawJSON]].self).map(Step.init)
  }

  /// The answer, with what was read.
  var answer: Body { Body("txn_ok", ["txn": map(\.parts)]) }

  /// How many bytes a transaction may read: less than a line may have.
  private static var readByteCountMax: Int { 32 << 20 }

  /// Refuses steps that read more than an answer holds, such as one long list a thousand times.
  ///
  /// - Parameters:
  ///   - keys: the key of each step.
  ///   - byteCount: how long what stands under a key is before the transaction.
  func requireShortAnswer(
    _ keys: [JSONIdentity], _ byteCount: (JSONIdentity) -> Int
  ) throws(RPCError) {
    // No read shows more than what stands there before and all that the transaction writes.
    let writtenByteCount = reduce(0) { $0 + $1.value.bytes.count + 1 }
    var upperBound = 0
    for index in indices where self[index].function == .read {
      upperBound += byteCount(keys[index]) + writtenByteCount
    }
    guard upperBound > Self.readByteCountMax else { return }
    guard readByteCount(keys, byteCount) <= Self.readByteCountMax else {
      throw RPCError(.malformedRequest, "more is read than an answer holds")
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
