import Testing

@testable import MKCluster

@Suite struct ProtocolViolationTests {
  @Test func everyViolationIsCountedAndTheFirstFewAreStored() {
    var violations = ProtocolViolations()
    let reported = (0..<20).map { violations.add(.unexpectedReply, of: "n1", time: UInt64($0)) }
    violations.add(.blankLine, of: "n0", time: 99)
    #expect(
      reported.prefix(5).allSatisfy { $0 != nil } && reported.dropFirst(5).allSatisfy { $0 == nil })
    #expect(violations.count(of: .unexpectedReply) == 20)
    #expect(violations.kinds == [.unexpectedReply, .blankLine])
    #expect(violations.examples.map(\.time) == [0, 1, 2, 3, 4, 99])
    #expect(violations.contains(.mutesNode) && violations.contains(.isIgnored))
    #expect(!violations.contains(.failsTest))
  }

  @Test func aLongLineIsTruncated() {
    var violations = ProtocolViolations()
    let line = [UInt8](repeating: UInt8(ascii: "x"), count: 2500)
    let violation = violations.add(.notJSON, of: "n0", time: 0, line: line.bytes)
    #expect(violation?.line == String(repeating: "x", count: 2000) + "… (500 bytes more)")
  }
}
