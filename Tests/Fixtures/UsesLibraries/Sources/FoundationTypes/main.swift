import FastJSONFoundation
import Foundation

struct Offer: Codable {
  var price: Decimal
  var page: URL
  var endsAt: Date
}

let decoder = FastFoundationDecoder()  // was JSONDecoder()
decoder.keyDecodingStrategy = .convertFromSnakeCase
decoder.dateDecodingStrategy = .iso8601
let text = #"{"price":9.99,"page":"https://example.org/a","ends_at":"2026-03-14T12:00:00Z"}"#
let offer = try decoder.decode(Offer.self, from: Data(text.utf8))

let encoder = FastFoundationEncoder()  // was JSONEncoder()
encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
encoder.dateEncodingStrategy = .secondsSince1970
print(String(decoding: try encoder.encode(offer), as: UTF8.self))
