import FastJSON
import FastJSONCoding

#if canImport(FoundationEssentials)
  import FoundationEssentials
#else
  import Foundation
#endif

extension FastJSONDecoder {
  /// A decoder with Foundation's default formats, so that a new one sets only what differs.
  private static let foundation: FastJSONDecoder = {
    var decoder = FastJSONDecoder()
    decoder.mirrorsFoundation = true
    decoder.decodeNonNull(Date.self) { try Date(from: $0) }
    decoder.decodeNonNull(Data.self) { decoder in
      // For a short text, a copy costs less than a `Data` that borrows it.
      try decoder.withVerbatimString { $0.byteCount > 1024 ? Data(base64Encoded: $0) : nil }
        ?? decoder.parse("Base64") { Data(base64Encoded: $0) }
    }
    decoder.decodeNonNull(URL.self) { try $0.parse("a URL") { URL(string: $0) } }
    decoder.decodeNonNull(Decimal.self) { try $0.number { Decimal(string: $0) } }
    return decoder
  }()

  /// Creates a decoder with the options of Foundation's, and with its formats of `Date`, `Data`, `URL` and `Decimal`.
  init(_ options: JSONDecoder) {
    self = .foundation
    if case let info = options.userInfo, !info.isEmpty { userInfo = info }
    switch options.keyDecodingStrategy {
    case .useDefaultKeys: break
    case .convertFromSnakeCase: keyDecodingStrategy = .convertFromSnakeCase
    case .custom(let convert): keyDecodingStrategy = .custom(convert)
    @unknown default: break
    }
    if case .convertFromString(let positive, let negative, let nan) =
      options.nonConformingFloatDecodingStrategy
    {
      nonConformingFloatDecodingStrategy = .convertFromString(
        positiveInfinity: positive, negativeInfinity: negative, nan: nan)
    }
    decodeNonNull(Date.self, with: Self.function(for: options.dateDecodingStrategy))
    decodeNonNull(Data.self, with: Self.function(for: options.dataDecodingStrategy))
  }

  private typealias Function<Value> = @Sendable (ValueDecoder) throws -> Value

  /// Sets the function for a type, which is not called for null; nil leaves the default.
  private mutating func decodeNonNull<Value>(_ type: Value.Type, with function: Function<Value>?) {
    guard let function else { return }
    setFunction(for: type) { decoder in
      guard !decoder.decodeNil() else { throw decoder.mismatch(expecting: type) }
      return try function(decoder)
    }
  }

  private static func function(for strategy: JSONDecoder.DateDecodingStrategy) -> Function<Date>? {
    switch strategy {
    case .deferredToDate: return nil
    case .secondsSince1970: return { Date(timeIntervalSince1970: try $0.decode(Double.self)) }
    case .millisecondsSince1970:
      return { Date(timeIntervalSince1970: try $0.decode(Double.self) / 1000) }
    case .iso8601: return { try $0.parse("an ISO 8601 date", ISO8601.date) }
    #if canImport(Darwin)
      case .formatted(let formatter):
        return { try $0.parse("a date in the formatter's format", formatter.date(from:)) }
    #endif
    case .custom(let decode): return { try decode($0) }
    @unknown default: return { throw $0.invalidValue("the date strategy is not supported") }
    }
  }

  private static func function(for strategy: JSONDecoder.DataDecodingStrategy) -> Function<Data>? {
    switch strategy {
    case .deferredToData: return { try Data(from: $0) }
    case .base64: return nil
    case .custom(let decode): return { try decode($0) }
    @unknown default: return { throw $0.invalidValue("the data strategy is not supported") }
    }
  }
}

extension ValueDecoder {
  /// Decodes a value that is written as a string.
  fileprivate func parse<Value>(_ expected: String, _ parse: (String) -> Value?) throws -> Value {
    guard let value = parse(try decode(String.self)) else {
      throw invalidValue("expected \(expected) in the string")
    }
    return value
  }
}
