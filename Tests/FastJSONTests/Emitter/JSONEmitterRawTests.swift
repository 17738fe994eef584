import FastJSON
import Testing

/// The low-level methods append bytes verbatim and truncate the output.
@Suite struct JSONEmitterRawTests {
  @Test func literalsAndDigitsAreEmittedVerbatim() {
    let text = emittedText { emitter in
      emitter.literal("{\"offset\":")
      emitter.digits(-1_234_567_890_123)
      emitter.literal(UInt8(ascii: ","))
      emitter.literal(Array("\"a\":[".utf8).span.bytes)
      emitter.digits(7)
      emitter.literal("]}\n")
    }
    #expect(text == "{\"offset\":-1234567890123,\"a\":[7]}\n")
  }

  @Test func bytesOfEveryLengthAreCopiedVerbatim() {
    for count in 0...140 {
      let bytes = (0..<count).map { UInt8(truncatingIfNeeded: $0 &* 7 &+ 1) }
      let copied = emitted { emitter in
        emitter.literal("<")
        emitter.literal(bytes.span.bytes)
        emitter.literal(">")
      }
      #expect(copied == [0x3C] + bytes + [0x3E])
    }
  }

  @Test func theOutputCanBeTruncated() {
    let text = emittedText { emitter in
      emitter.literal("[1,2,")
      emitter.removeLast()
      emitter.literal("]garbage")
      emitter.truncate(to: 5)
    }
    #expect(text == "[1,2]")
  }

  @Test func truncatingBeyondTheOutputTraps() async {
    await #expect(processExitsWith: .failure) { _ = emitted { $0.removeLast() } }
    await #expect(processExitsWith: .failure) { _ = emitted { $0.truncate(to: 1) } }
    await #expect(processExitsWith: .failure) { _ = emitted { $0.truncate(to: -1) } }
  }
}
