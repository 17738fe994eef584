import FastJSON
import Testing

/// A fixed run writes only the bytes of its pieces, but counts each piece's maximum size against
/// its reservation.
@Suite struct FixedRunTests {
  @Test func piecesOfEveryLengthAndPositionAreCopiedOrRefused() {
    let text = (0..<40).map { UInt8($0 + 0x30) }
    GuardedMemory().withTextAtEnd(text) { bytes in
      for start in 0...text.count {
        for end in start...text.count {
          let piece = FixedRun.Piece(JSONSlice(start: start, end: end), of: bytes)
          #expect((piece != nil) == (end - start <= 16 && start + 16 <= text.count))
          guard let piece else { continue }
          var emitter = JSONEmitter(capacity: 0)
          emitter.fixedRun(atMost: 8 + 16 + 1) { run in
            run.word(0x2E2E_2121, count: 2)
            run.copy(piece)
            run.literal("]")
          }
          let emitted: [UInt8] = emitter.bytes.withUnsafeBytes { Array($0) }
          let expected: [UInt8] = [0x21, 0x21] + Array(text[start..<end]) + [0x5D]
          #expect(emitted == expected)
        }
      }
    }
  }

  @Test func aReservationBelowTheMaximumSizeTraps() async {
    await #expect(processExitsWith: .failure) {
      var emitter = JSONEmitter()
      emitter.fixedRun(atMost: 7) { run in run.word(0x21, count: 1) }
    }
  }
}
