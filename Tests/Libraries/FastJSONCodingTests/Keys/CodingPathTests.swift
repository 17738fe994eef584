import FastJSONFoundation
import Foundation
import Testing

/// Each node of a coding path holds one key, so the number of live keys is the number of nodes.
@Suite struct CodingPathTests {
  private final class Census {
    var liveCount = 0
    var peakCount = 0
  }

  private final class Token: @unchecked Sendable {
    private let census: Census

    init(_ census: Census) {
      self.census = census
      census.liveCount += 1
      census.peakCount = max(census.peakCount, census.liveCount)
    }

    deinit { census.liveCount -= 1 }
  }

  private struct Key: CodingKey {
    let stringValue: String
    var intValue: Int? { nil }
    private var token: Token?

    init(_ name: String, _ census: Census) { (stringValue, token) = (name, Token(census)) }
    init(stringValue: String) { self.stringValue = stringValue }
    init?(intValue: Int) { nil }
  }

  /// A value that hands its decoder to the test.
  private struct Kept: Decodable {
    let decoder: any Decoder

    init(from decoder: any Decoder) { self.decoder = decoder }
  }

  /// A value that runs the test's function while it is decoded.
  private struct Reading: DecodableWithConfiguration {
    init(from decoder: any Decoder, configuration read: (any Decoder) throws -> Void) throws {
      try read(decoder)
    }
  }

  private let census = Census()
  private let rows = Data(
    "[\(Array(repeating: #"{"a":{"b":[[1]]}}"#, count: 1_000).joined(separator: ","))]".utf8)

  private func decodeRows(_ read: @escaping (KeyedDecodingContainer<Key>) throws -> Void) throws {
    _ = try FastFoundationDecoder().decode(Reading.self, from: rows) { decoder in
      var array = try decoder.unkeyedContainer()
      while !array.isAtEnd { try read(array.nestedContainer(keyedBy: Key.self)) }
    }
  }

  @Test func decodingNeedsNodesOnlyForTheDepth() throws {
    try decodeRows { row in
      #expect((try? row.decode([Bool].self, forKey: Key("a", census))) == nil)
      let nested = try row.nestedContainer(keyedBy: Key.self, forKey: Key("a", census))
      #expect(try nested.decode([[Int8]].self, forKey: Key("b", census)) == [[1]])
      _ = try nested.superDecoder(forKey: Key("b", census)).unkeyedContainer()
    }
    #expect(census.peakCount < 10 && census.liveCount == 0)
  }

  @Test func encodingNeedsNodesOnlyForTheDepth() throws {
    let row = By { encoder in
      var object = encoder.container(keyedBy: Key.self)
      try? object.encode([Float.nan], forKey: Key("a", census))
      var nested = object.nestedContainer(keyedBy: Key.self, forKey: Key("a", census))
      try nested.encode([[true]], forKey: Key("b", census))
      try true.encode(to: nested.superEncoder(forKey: Key("c", census)))
    }
    let text = try FastJSONEncoder().encode([By](repeating: row, count: 1_000)).text
    #expect(
      text
        == "[\(Array(repeating: #"{"a":{"b":[[true]],"c":true}}"#, count: 1_000).joined(separator: ","))]"
    )
    #expect(census.peakCount < 10 && census.liveCount == 0)
  }

  @Test func aKeptDecoderRetainsOnlyItsOwnPath() throws {
    var kept: [any Decoder] = []
    try decodeRows { row in
      let value = try row.decode(Kept.self, forKey: Key("a", census))
      if row.codingPath[0].intValue?.isMultiple(of: 100) == true { kept.append(value.decoder) }
    }
    // One more node waits for the next row.
    #expect(census.peakCount < 15 && census.liveCount <= kept.count + 1)
    for (index, decoder) in kept.enumerated() {
      let late = try decoder.container(keyedBy: Key.self).superDecoder(forKey: Key("b", census))
      #expect(late.codingPath.map(\.stringValue) == ["Index \(index * 100)", "a", "b"])
    }
    kept = []
    #expect(census.liveCount == 0)
  }

  @Test func releasingAVeryLongPathDoesNotOverflowTheStack() {
    let value = By { encoder in
      var array = encoder.unkeyedContainer()
      for _ in 0..<100_000 { array = array.nestedUnkeyedContainer() }
    }
    #expect(throws: EncodingError.self) { try FastJSONEncoder().encode(value) }
  }
}
