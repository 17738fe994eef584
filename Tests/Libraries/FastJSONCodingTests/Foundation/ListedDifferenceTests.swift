import FastJSONFoundation
import Foundation
import Testing

/// The differences from Foundation that docs/json.md lists, and that random programs cannot compare.
@Suite struct ListedDifferenceTests {
  /// The results of `FastFoundationEncoder` and of `FastJSONEncoder`; nil for an error.
  private func texts(snakeCase: Bool = false, _ calls: @escaping (any Encoder) throws -> Void)
    -> [String?]
  {
    let dropIn = FastFoundationEncoder()
    var plain = FastJSONEncoder()
    if snakeCase {
      (dropIn.keyEncodingStrategy, plain.keyEncodingStrategy) = (
        .convertToSnakeCase, .convertToSnakeCase
      )
    }
    return [try? dropIn.encode(By(calls)).text, try? plain.encode(By(calls)).text]
  }

  @Test(arguments: [false, true]) func aSingleValueThatFailsLeavesNoTrace(isInTree: Bool) {
    let failing = By { encoder in
      var array = encoder.unkeyedContainer()
      var nested = array.nestedUnkeyedContainer()
      if isInTree { try array.encode(1) }
      try nested.encode(Double.nan)
    }
    let fallback = By { encoder in
      var single = encoder.singleValueContainer()
      do { try single.encode(failing) } catch { try single.encodeNil() }
    }
    #expect(texts { try [fallback, fallback].encode(to: $0) } == ["[null,null]", "[null,null]"])
  }

  @Test func anIgnoredNilDoesNotReachTheNextValue() {
    let event = By { encoder in
      var object = encoder.container(keyedBy: Name.self)
      try object.encode(1, forKey: "id")
      try Node?.none.encode(to: encoder)
    }
    let expected = #"[{"id":1},{"id":1}]"#
    #expect(texts { try [event, event].encode(to: $0) } == [expected, expected])
  }

  @Test func onlyTheDropInEncoderLosesWhatFoundationLosesInAMerge() {
    func calls(_ encoder: any Encoder) throws {
      var object = encoder.container(keyedBy: Name.self)
      try Optional(["aB": 1]).encode(to: encoder)
      try object.encode(2, forKey: "cD")
    }
    #expect(texts(calls) == [#"{"aB":1}"#, #"{"aB":1,"cD":2}"#])
    #expect(texts(snakeCase: true, calls) == [#"{"c_d":2}"#, #"{"aB":1,"c_d":2}"#])
  }

  @Test func twoValuesInOnePlaceAreAnError() {
    #expect(
      texts { encoder in for value in [1, 2] { try value.encode(to: encoder) } } == [nil, nil])
    #expect(texts { _ = ($0.unkeyedContainer(), $0.container(keyedBy: Name.self)) } == [nil, nil])
  }

  @Test(arguments: [false, true]) func aSecondSingleValueIsMergedOrRefused(snakeCase: Bool) {
    func texts(_ first: some Encodable, _ second: some Encodable) -> [String?] {
      self.texts(snakeCase: snakeCase) { encoder in
        var single = encoder.singleValueContainer()
        try single.encode(first)
        try single.encode(second)
      }
    }
    let both = #"{"a":1,"b":2}"#
    #expect(texts(["a": 1], ["b": 2]) == [snakeCase ? nil : both, both])
    #expect(texts(true, ["b": 2]) == [nil, nil])
    #expect(texts(["a": true], 2) == [nil, nil])
    #expect(texts([true], "b") == [nil, nil])
  }

  @Test func aContainerDoesNotReplaceAValueOfAnotherKind() {
    let results = texts { encoder in
      var object = encoder.container(keyedBy: Name.self)
      try object.encode(1, forKey: "a")
      _ = object.nestedUnkeyedContainer(forKey: "a")
    }
    #expect(results == [nil, nil])
  }

  @Test func onlyTheDropInDecoderRefusesANumberThatIsTooSmall() throws {
    #expect(try FastJSONDecoder().decode(Double.self, from: "1e-400") == 0)
    #expect(throws: DecodingError.self) {
      try FastFoundationDecoder().decode([Double].self, from: Data("[1e-400]".utf8))
    }
  }

  @Test func invalidInputAndOutputAreTreatedAsListed() throws {
    let decoder = FastFoundationDecoder()
    #expect(try decoder.decode(String.self, from: Data(#""\ud800""#.utf8)) == "\u{FFFD}")
    #expect(throws: DecodingError.self) {
      try decoder.decode(Nothing.self, from: Data("[01]".utf8))
    }
    #expect(throws: DecodingError.self) {
      try decoder.decode([Int].self, from: Data("[\01\0]\0 ".utf8))
    }
    #expect(throws: EncodingError.self) { try FastFoundationEncoder().encode([Decimal.nan]) }
    let error = #expect(throws: DecodingError.self) {
      try decoder.decode([Int].self, from: Data("[1.5]".utf8))
    }
    #expect(error?.kindAndContext.context.codingPath.map(\.intValue) == [0])
  }
}
