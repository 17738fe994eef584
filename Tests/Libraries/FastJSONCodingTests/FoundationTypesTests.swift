import FastJSONCoding
import Foundation
import Testing

/// Foundation's own types, by functions that a program can copy, as Foundation's coders treat them.
@Suite struct FoundationTypesTests {
  private static let encoder: FastJSONEncoder = {
    var encoder = FastJSONEncoder()
    encoder.encode(Data.self) { try $0.base64EncodedString().encode(to: $1) }
    encoder.encode(Decimal.self) { try RawJSON(Array($0.description.utf8)).encode(to: $1) }
    encoder.encode(URL.self) { try $0.absoluteString.encode(to: $1) }
    return encoder
  }()

  private static let decoder: FastJSONDecoder = {
    var decoder = FastJSONDecoder()
    decoder.decode(Data.self) { try valid(Data(base64Encoded: String(from: $0)), $0) }
    decoder.decode(Decimal.self) { try valid(Decimal(string: RawJSON(from: $0).description), $0) }
    decoder.decode(URL.self) { try valid(URL(string: String(from: $0)), $0) }
    return decoder
  }()

  private struct Bill: Codable, Equatable {
    var scan: Data
    var price: Decimal
    var page: URL
  }

  @Test(arguments: ["9.99", "0", "-0.5", "12345678901234567890.123456789", "1e10", "3E-5"])
  func valuesAreThoseOfFoundation(price: String) throws {
    let text = #"{"scan":"iVBORw0KGg==","price":\#(price),"page":"https://example.com/a?b=c%20d"}"#
    let theirs = try JSONDecoder().decode(Bill.self, from: Data(text.utf8))
    let ours = try Self.decoder.decode(Bill.self, from: text)
    #expect(ours.scan == theirs.scan && ours.page == theirs.page)
    #expect(ours.price == Decimal(string: price))
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.withoutEscapingSlashes, .sortedKeys]
    var sorted = Self.encoder
    sorted.outputFormatting = .sortedKeys
    #expect(try sorted.encode(ours) == Array(encoder.encode(ours)))
  }

  @Test(arguments: [
    #"{"scan":"iVBORw0-Gg==","price":1,"page":"a"}"#, #"{"scan":"","price":"1","page":"a"}"#,
    #"{"scan":"","price":true,"page":"a"}"#, #"{"scan":"","price":1,"page":""}"#,
    #"{"scan":7,"price":1,"page":"a"}"#,
  ])
  func whatFoundationRefusesIsRefused(text: String) {
    #expect(throws: DecodingError.self) {
      try JSONDecoder().decode(Bill.self, from: Data(text.utf8))
    }
    #expect(throws: DecodingError.self) { try Self.decoder.decode(Bill.self, from: text) }
  }
}

private func valid<Value>(_ value: Value?, _ decoder: any Decoder) throws -> Value {
  if let value { return value }
  throw DecodingError.dataCorruptedError(
    in: try decoder.singleValueContainer(), debugDescription: "not a valid \(Value.self)")
}
