import MKNodeServices
import XCTest

/// Writes to Maelstrom's key-value services, by the number of keys.
///
/// The checksum is the number of `write_ok` replies. After the timed part, a read must return a written value.
final class ServicesBenchmarks: Benchmark {
  func testWritesByNumberOfKeys() throws {
    let writeCount = Self.isFull ? 50_000 : 100
    let acknowledgement = Array(#"{"type":"write_ok","in_reply_to":1}"#.utf8)
    var jobs: [Job] = []
    var checks: [() -> Void] = []
    for service in [Services.Name.linearizable, .sequential, .lastWriteWins] {
      for keyCount in Self.sizes(1, 1_000, 1_000_000) {
        var services = Services()
        for key in 0..<keyCount { _ = services.answer(Self.write(key), to: service, from: "n0") }
        // The stride is prime, so the writes are spread over all keys.
        let writes = (0..<writeCount).map { Self.write($0 * 7_919 % keyCount, value: $0 + 1) }
        let contender = Contender("Services") {
          writes.count { services.answer($0, to: service, from: "n0") == acknowledgement }
        }
        jobs.append(
          Job(
            "write  \(service.rawValue), keys \(keyCount)", itemCount: writeCount,
            checksum: writeCount, [contender]))
        checks.append {
          // `lww-kv` may answer with an earlier write, but after ten rounds not with the initial 0.
          let read = Array(#"{"type":"read","key":0,"msg_id":1}"#.utf8)
          let reply = services.answer(read, to: service, from: "n0") ?? []
          let text = String(decoding: reply, as: UTF8.self)
          XCTAssertTrue(text.contains(#/"read_ok","value":[1-9]/#), "\(service.rawValue): \(text)")
        }
      }
    }
    try measure(jobs)
    for check in checks { check() }
  }

  private static func write(_ key: Int, value: Int = 0) -> [UInt8] {
    Array(#"{"type":"write","key":\#(key),"value":\#(value),"msg_id":1}"#.utf8)
  }
}
