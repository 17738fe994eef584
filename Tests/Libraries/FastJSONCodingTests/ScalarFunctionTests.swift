import FastJSONFoundation
import Foundation
import Testing

/// Functions that are registered for the types for which the containers have methods of their own.
@Suite struct ScalarFunctionTests {
  private static func type(of scalar: ScalarType) -> any (Codable & SendableMetatype).Type {
    switch scalar {
    case .bool: Bool.self
    case .string: String.self
    case .double: Double.self
    case .float: Float.self
    case .int: Int.self
    case .int8: Int8.self
    case .int16: Int16.self
    case .int32: Int32.self
    case .int64: Int64.self
    case .int128: Int128.self
    case .uint: UInt.self
    case .uint8: UInt8.self
    case .uint16: UInt16.self
    case .uint32: UInt32.self
    case .uint64: UInt64.self
    case .uint128: UInt128.self
    }
  }

  /// Returns coders that represent a type as an array of one value.
  private func coders<T: Codable & SendableMetatype>(wrapping type: T.Type) -> (
    FastJSONEncoder, FastJSONDecoder
  ) {
    var (encoder, decoder) = (FastJSONEncoder(), FastJSONDecoder())
    encoder.encode(type) { try [$0].encode(to: $1) }
    decoder.decode(type) { try [T](from: $0)[0] }
    return (encoder, decoder)
  }

  @Test(arguments: ScalarType.allCases) func everyContainerEncodesWithTheFunction(
    scalar: ScalarType
  ) throws {
    let value = By { encoder in
      var array = encoder.unkeyedContainer()
      try scalar.encode(2, in: &array)
      var object = array.nestedContainer(keyedBy: ProgramKey.self)
      try scalar.encode(2, in: &object, ProgramKey("a"))
      var single = array.superEncoder().singleValueContainer()
      try scalar.encode(2, in: &single)
    }
    let plain = try OwnedJSON(FastJSONEncoder().encode(value))[0]
    let text = try coders(wrapping: Self.type(of: scalar)).0.encode(value).text
    #expect(text == #"[[\#(plain)],{"a":[\#(plain)]},[\#(plain)]]"#)
  }

  private struct Scalars: Codable, Equatable {
    var (bool, string, double, float) = (true, "s", 1.5, Float(2.5))
    var (int, int8, int16, int32, int64, int128) = (
      1, Int8(2), Int16(3), Int32(4), Int64(5), Int128(6)
    )
    var (uint, uint8, uint16, uint32, uint64, uint128) = (
      UInt(1), UInt8(2), UInt16(3), UInt32(4), UInt64(5), UInt128(6)
    )
  }

  @Test(arguments: ScalarType.allCases) func onlyTheMemberOfThatTypeChanges(scalar: ScalarType)
    throws
  {
    let (encoder, decoder) = coders(wrapping: Self.type(of: scalar))
    let text = try encoder.encode(Scalars())
    #expect(try OwnedJSON(text).members().filter { $1.kind == .array }.map(\.name) == ["\(scalar)"])
    #expect(try decoder.decode(Scalars.self, from: text) == Scalars())
  }

  private struct Post: Codable, Equatable {
    enum Kind: Int64, Codable { case note = 3 }

    struct Pair: Codable, Equatable {
      var values: [Int64?] = [4, 5]

      init() {}

      init(from decoder: any Decoder) throws {
        var array = try decoder.unkeyedContainer()
        values = [try array.decode(Int64.self), try array.decodeIfPresent(Int64.self)]
      }

      func encode(to encoder: any Encoder) throws { try values.encode(to: encoder) }
    }

    var parent: Int64? = 1
    var missing: Int64?
    var votes: [String: Int64?] = ["a": 2]
    var kind = Kind.note
    var pair = Pair()
  }

  @Test func theFunctionReachesOptionalsRawValuesAndTheTopLevel() throws {
    let (encoder, decoder) = coders(wrapping: Int64.self)
    let text = #"{"parent":[1],"votes":{"a":[2]},"kind":[3],"pair":[[4],[5]]}"#
    #expect(try encoder.encode(Post()).text == text)
    #expect(try decoder.decode(Post.self, from: text) == Post())
    #expect(try encoder.encode(Int64(7)).text == "[7]")
    #expect(try decoder.decode(Int64.self, from: "[7]") == 7)
  }

  @Test func aFunctionMayFallBackOnTheUsualRepresentation() throws {
    var (encoder, decoder) = (FastJSONEncoder(), FastJSONDecoder())
    encoder.encode(Double.self) { try ($0.isNaN ? nil : $0).encode(to: $1) }
    decoder.decode(Double.self) { try Double?(from: $0) ?? 0 }
    var scalars = Scalars()
    scalars.double = .nan
    #expect(try decoder.decode(Scalars.self, from: encoder.encode(scalars)).double == 0)
    #expect(try decoder.decode(Scalars.self, from: encoder.encode(Scalars())) == Scalars())
  }

  @Test func theFunctionAppliesAgainAfterItHasThrown() throws {
    struct Lenient: Decodable {
      let value: Int?

      init(from decoder: any Decoder) { value = try? Int(from: decoder) }
    }
    let values = try coders(wrapping: Int.self).1.decode([Lenient].self, from: "[1,[2]]")
    #expect(values.map(\.value) == [nil, 2])
  }

  @Test func aFunctionForStringsLeavesTheCodersOwnStringsAlone() throws {
    var encoder = FastFoundationEncoder().base
    encoder.nonConformingFloatEncodingStrategy = .convertToString(
      positiveInfinity: "inf", negativeInfinity: "-inf", nan: "nan")
    encoder.encode(String.self) { try $0.uppercased().encode(to: $1) }
    let value = By { encoder in
      var array = encoder.unkeyedContainer()
      try array.encode("a")
      try array.encode(Double.nan)
      try array.encode(Data([0x69]))
    }
    #expect(try encoder.encode(value).text == #"["A","nan","aQ=="]"#)
  }
}
