import Testing

@testable import MKPlatform

/// The search gives what a linear scan gives, for every length and every answer.
@Suite struct LowerBoundTests {
  @Test(arguments: 0...40)
  func everyAnswerIsFoundInEveryRange(count: Int) {
    for start in [0, 5] {
      for answer in start...start + count {
        var asked = 0
        let found = lowerBound(in: start..<start + count) { index in
          asked += 1
          return index < answer
        }
        #expect(found == answer)
        #expect(asked <= Int.bitWidth - count.leadingZeroBitCount)
      }
    }
  }
}
