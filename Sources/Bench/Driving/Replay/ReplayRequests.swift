import Explaining
import Checking
import Platform

// How each workload begins an operation from a replay; `Workload.begin` does so for generated operations.

extension KafkaWorkload {
  mutating func begin(
    _ body: ReplayBody, by client: inout KafkaClient, at time: Int64
  ) -> KafkaRequest? {
    switch body.type {
    case "poll":
      if let offsets: [UInt8] = body["offsets"] { client.positions = positions(offsets) }
      return begin(.poll, by: &client, at: time)
    case "commit_offsets":
      let committed: [KeyPosition] = positions(body["offsets"] ?? [])
      _ = begin(.poll, by: &client, at: time)
      client.highestPolled = committed
      return .commitOffsets
    case "send":
      guard let key = body["key"].flatMap(ReplayBody.key), let payload = body["msg"],
        let value = payloads.value(of: payload.bytes), ReplayBody.numbers.contains(Int(value))
      else { return nil }
      generator.know(key: key)
      return begin(.send(key: key, value: Int(value)), by: &client, at: time)
    case "list_committed_offsets":
      let names = body.elements("keys")
      let keys = names.compactMap(ReplayBody.key)
      guard keys.count == names.count, Set(keys).count == keys.count else { return nil }
      for key in keys { generator.know(key: key) }
      return begin(.assign(keys: keys), by: &client, at: time)
    default: return nil
    }
  }

  /// Reads the `offsets` of a request, and creates their keys.
  private mutating func positions(_ offsets: [UInt8]) -> [KeyPosition] {
    ObjectMember.all(of: offsets.bytes).compactMap { name, text in
      guard let key: Int = ReplayBody.integer(Array(name.utf8)),
        let offset: Int = ReplayBody.integer(text, in: ReplayBody.offsets)
      else { return nil }
      generator.know(key: key)
      return KeyPosition(key: key, offset: Int64(offset))
    }
  }
}

extension EchoWorkload {
  mutating func begin(
    _ body: ReplayBody, by client: inout EchoClient, at time: Int64
  ) -> Request? {
    let words = String(decoding: body["echo"] ?? [], as: UTF8.self)
    guard body.type == "echo", words.hasPrefix("\"Please echo "), words.hasSuffix("\""),
      let number = ReplayBody.integer(
        Array(words.dropFirst(13).dropLast().utf8), in: 0...Int(UInt32.max))
    else { return nil }
    return begin(UInt32(number), by: &client, at: time)
  }
}

extension UniqueIDsWorkload {
  mutating func begin(
    _ body: ReplayBody, by client: inout UniqueIDsClient, at time: Int64
  ) -> Request? {
    body.type == "generate" ? begin(.generate, by: &client, at: time) : nil
  }
}

extension SetWorkload {
  mutating func begin(
    _ body: ReplayBody, by client: inout SetClient, at time: Int64
  ) -> Request? {
    if body.type == "read" { return begin(.read, by: &client, at: time) }
    guard body.type == "\(words.add)", let element = body.integer(words.elementMember)
    else { return nil }
    // Elements are created in sequence, so also create those that the replay skips.
    while history.createdCount <= element { _ = begin(.add, by: &client, at: time) }
    client.element = SetElement(element)
    return .add
  }
}

extension CounterWorkload {
  mutating func begin(
    _ body: ReplayBody, by client: inout CounterClient, at time: Int64
  ) -> Request? {
    if body.type == "read" { return begin(.read, by: &client, at: time) }
    guard body.type == "add",
      let delta = body.integer("delta", in: (canFall ? -1_000_000 : 0)...1_000_000)
    else { return nil }
    return begin(.add(Int64(delta)), by: &client, at: time)
  }
}

extension TransactionWorkload {
  mutating func begin(
    _ body: ReplayBody, by client: inout TransactionClient, at time: Int64
  ) -> Request? {
    let texts = body.elements("txn")
    let steps = texts.compactMap { text -> PlannedStep? in
      let parts = ObjectMember.elements(of: text.bytes)
      guard parts.count == 3, let key = ReplayBody.integer(parts[1]) else { return nil }
      if parts[0] == Array("\"r\"".utf8) { return PlannedStep(key: Int32(key), value: 0) }
      guard parts[0] == Array("\"\(makeBody().writeName)\"".utf8),
        let value = ReplayBody.integer(parts[2], in: 1...ReplayBody.numbers.upperBound)
      else { return nil }
      return PlannedStep(key: Int32(key), value: Int32(value))
    }
    guard body.type == "txn", !steps.isEmpty, steps.count == texts.count else { return nil }
    return begin(steps, by: &client, at: time)
  }
}

extension LinKVWorkload {
  /// Any client reads and writes any key.
  mutating func begin(
    _ body: ReplayBody, by client: inout LinKVClient, at time: Int64
  ) -> Request? {
    guard let key = body.integer("key") else { return nil }
    _ = begin(.write(0), by: &client, at: time)
    client.key = UInt32(key)
    client.value = RegisterHistory.unset
    func take(_ name: StaticString) -> UInt32? { body.integer(name).map { UInt32($0) } }
    switch body.type {
    case "read": return .read
    case "write":
      guard let value = take("value") else { return nil }
      client.value = value
      return .write
    case "cas":
      guard let from = take("from"), let to = take("to") else { return nil }
      client.expected = from
      client.value = to
      return .compareAndSet
    default: return nil
    }
  }
}
