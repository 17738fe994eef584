import Testing

@testable import MKCluster

@Suite struct ProtocolViolationKindTests {
  @Test func everyKindHasAUniqueNameAndCompleteSentences() {
    for kind in ProtocolViolationKind.all {
      for sentence in [kind.rule, kind.verdictOfMaelstrom] {
        #expect(sentence.hasSuffix(".") && sentence.first?.isUppercase == true, "\(kind.name)")
      }
    }
    #expect(Set(ProtocolViolationKind.all.map(\.name)).count == ProtocolViolationKind.all.count)
  }

  @Test func kindsAreComparedByIdentity() {
    let copy = ProtocolViolationKind("not-json", .mutesNode, ProtocolViolationKind.notJSON.rule)
    #expect(ProtocolViolationKind.notJSON == .notJSON && copy == copy)
    #expect(copy != .notJSON && ProtocolViolationKind.notJSON != .blankLine)
    #expect(Set([copy, .notJSON, .notJSON]).count == 2)
  }

  /// The text is the same for all workloads, but their timeouts differ.
  @Test func silenceNamesNoParticularTimeout() {
    let text = ProtocolViolationKind.silent.verdictOfMaelstrom
    #expect(text.contains("times out") && text.allSatisfy { !$0.isNumber })
  }
}
