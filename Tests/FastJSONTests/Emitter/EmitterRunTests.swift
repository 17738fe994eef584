import FastJSON
import Testing

/// A run writes the same bytes as the emitter, and never more than it has reserved.
@Suite struct EmitterRunTests {
  @Test func aRunAppendsAfterEarlierOutput() {
    let text = Array("the text that is copied from".utf8)
    let line = emittedText { emitter in
      emitter.literal("[")
      emitter.run(atMost: 80) { run in
        run.literal("{\"offset\":")
        run.digits(-12)
        run.literal(UInt8(ascii: ","))
        run.digits(1_234_567_890)
        run.copy(JSONSlice(start: 4, end: 8), of: text.span.bytes)
        run.copy(JSONSlice(start: 24, end: 28), of: text.span.bytes)
        run.copy(text.span.bytes)
        run.word(0x2E2E_2E2E_2E2E_2121, count: 2)
        run.literal("}")
      }
      emitter.literal("]")
    }
    #expect(line == #"[{"offset":-12,1234567890textfromthe text that is copied from!!}]"#)
  }

  /// A copy of up to 16 bytes may load and store a whole vector.
  ///
  /// The slices therefore include those that end with the input, and each fills its reservation
  /// exactly.
  @Test func everySliceIsCopiedIntoAnExactReservation() {
    let memory = GuardedMemory()
    let text = (0..<60).map { UInt8($0) }
    memory.withTextAtEnd(text) { span in
      for length in 0...40 {
        for start in [0, 1, 60 - length - 1, 60 - length] where start >= 0 {
          let copied = emitted { emitter in
            emitter.run(atMost: length) { run in
              run.copy(JSONSlice(start: start, end: start + length), of: span)
            }
          }
          #expect(copied == Array(text[start..<start + length]))
        }
      }
    }
  }

  @Test func integersOfEveryLengthFillAnExactReservation() {
    var value: Int64 = 9
    while true {
      for value in [value, -value, value / 9, value / 9 * -5] {
        let expected = "\(value)"
        let text = emittedText { emitter in
          emitter.run(atMost: expected.utf8.count) { $0.digits(value) }
          emitter.literal(UInt8(ascii: "."))
        }
        #expect(text == expected + ".")
      }
      let (next, isBeyond) = value.multipliedReportingOverflow(by: 10)
      if isBeyond { break }
      value = next + 9
    }
  }

  private static func run(atMost byteCount: Int, _ fill: (inout EmitterRun) -> Void) {
    var emitter = JSONEmitter()
    emitter.run(atMost: byteCount, fill)
  }

  @Test(arguments: 0..<8)
  func writingMoreThanWasReservedTraps(mistake: Int) async {
    await #expect(processExitsWith: .failure) { [mistake] in
      let text: [UInt8] = [0x31, 0x32]
      switch mistake {
      case 0: Self.run(atMost: 3) { $0.literal("four") }
      case 1: Self.run(atMost: 0) { $0.literal(UInt8(ascii: "a")) }
      case 2: Self.run(atMost: 2) { $0.digits(100) }
      case 3: Self.run(atMost: 9) { $0.digits(1_234_567_890) }
      case 4: Self.run(atMost: 9) { $0.word(0, count: 9) }
      case 5: Self.run(atMost: 9) { $0.word(0, count: -1) }
      case 6: Self.run(atMost: 1) { $0.copy(text.span.bytes) }
      default: Self.run(atMost: -1) { _ in }
      }
    }
  }

  @Test(arguments: [(2, 1, 4), (40, -1, 4), (40, 4, 2)])
  func copyingASliceOutOfBoundsTraps(count: Int, start: Int, end: Int) async {
    await #expect(processExitsWith: .failure) { [count, start, end] in
      let text = [UInt8](repeating: 0x31, count: count)
      Self.run(atMost: 9) { $0.copy(JSONSlice(start: start, end: end), of: text.span.bytes) }
    }
  }
}
