import Testing

@testable import Cluster

@Suite struct ProtocolViolationKindTests {
  @Test func everyKindIsToldInWholeSentencesUnderANameOfItsOwn() {
    for kind in ProtocolViolationKind.all {
      for sentence in [kind.rule, kind.verdictOfMaelstrom] {
        #expect(sentence.hasSuffix(".") && sentence.first?.isUppercase == true, "\(kind.name)")
      }
    }
    #expect(Set(ProtocolViolationKind.all.map(\.name)).count == ProtocolViolationKind.all.count)
  }

  @Test func aKindIsItselfAndNoOther() {
    let twin = ProtocolViolationKind("not-json", .mutesNode, ProtocolViolationKind.notJSON.rule)
    #expect(ProtocolViolationKind.notJSON == .notJSON && twin == twin)
    #expect(twin != .notJSON && ProtocolViolationKind.notJSON != .blankLine)
    #expect(Set([twin, .notJSON, .notJSON]).count == 2)
  }
}
