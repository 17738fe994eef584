import Maelstrom

/// Challenge 4 as Fly.io suggests it: the counter is a value in the `seq-kv` service.
///
/// Reads of `seq-kv` may be stale, though never older than the node's earlier reads. That does not harm
/// an addition: its compare-and-swap fails, and `update` reads again. A client's read needs
/// `readNewest`.
///
/// An addition that the service does not confirm may or may not have happened. The client receives
/// error 0, and the addition is not retried.
enum StoredCounter {
  static func program(_ node: isolated Node) {
    let store = KeyValueStore(.sequential, of: node)
    node.on("add") { message in
      let delta: Int = try message.value("delta")
      _ = try await store.update("counter", from: 0) { (value: Int) in
        let (sum, overflows) = value.addingReportingOverflow(delta)
        guard !overflows else { throw RPCError(.malformedRequest, "the counter would overflow") }
        return sum
      }
      return .reply("add_ok")
    }
    node.on("read") { _ in
      let value = try await store.readNewest(
        "counter", as: Int.self, retry: .idempotent(for: .seconds(4)))
      return .reply("read_ok", ["value": value ?? 0])
    }
  }
}
