import Checking
import Explaining
import FastJSON
import MaelstromStore
import Platform

/// The operations of the echo workload: `"Please echo 96"`, and the whole body of the reply.
struct StoredEchoes: StoredHistory {
  private(set) var history = EchoHistory()

  mutating func end(
    _ operation: BegunOperation, _ ended: EndedOperation, value: RawSpan
  ) throws(JSONError) {
    var received = ReceivedEcho.same
    if ended.outcome == .ok {
      guard value.byte(at: 0) == UInt8(ascii: "{") else { throw JSONError(.expectedValue, at: 0) }
      let echo = ObjectMember.value("echo", of: value) ?? Array("null".utf8)
      if echo != operation.value { received = .other(echo) }
    }
    let digits = operation.value.filter { (0x30...0x39).contains($0) }.prefix(9)
    let number = UInt32(String(decoding: digits, as: UTF8.self)) ?? 0
    history.appendEcho(ended, number: number, received: received)
  }
}
