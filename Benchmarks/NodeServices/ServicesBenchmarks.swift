import MKNodeServices

/// Writes to Maelstrom's key-value services, by the number of keys.
final class ServicesBenchmarks: Benchmark {
  func testWritesByNumberOfKeys() throws {
    let writeCount = Self.isFull ? 50_000 : 100
    var jobs: [Job] = []
    for service in [Services.Name.linearizable, .sequential, .lastWriteWins] {
      for keyCount in Self.sizes(1, 1_000, 1_000_000) {
        var services = Services()
        for key in 0..<keyCount { _ = services.answer(Self.write(key), to: service, from: "n0") }
        // The stride is prime, so the writes are spread over all keys.
        let writes = (0..<writeCount).map { Self.write($0 * 7_919 % keyCount, value: $0 + 1) }
        let contender = Contender("Services") {
          writes.count { services.answer($0, to: service, from: "n0") != nil }
        }
        jobs.append(
          Job("write  \(service.rawValue), keys \(keyCount)", itemCount: writeCount, [contender]))
      }
    }
    try measure(jobs)
  }

  private static func write(_ key: Int, value: Int = 0) -> [UInt8] {
    Array(#"{"type":"write","key":\#(key),"value":\#(value),"msg_id":1}"#.utf8)
  }
}
