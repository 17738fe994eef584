import FastJSONCoding

#if canImport(FoundationEssentials)
  import FoundationEssentials
#else
  import Foundation
#endif

extension FastJSONEncoder {
  /// An encoder with Foundation's default formats, so that a new one sets only what differs.
  private static let foundation: FastJSONEncoder = {
    var encoder = FastJSONEncoder()
    encoder.mirrorsFoundation = true
    encoder.setFunction(for: Date.self, custom { try $0.encode(to: $1) })
    encoder.setFunction(for: Data.self) { try $0.base64EncodedString().encode(to: $1) }
    encoder.setFunction(for: URL.self) { try $0.absoluteString.encode(to: $1) }
    encoder.setFunction(for: Decimal.self) { decimal, encoder in
      guard !decimal.isNaN else { throw encoder.invalid(decimal, "JSON cannot represent NaN") }
      encoder.encode(numberText: decimal.description)
    }
    return encoder
  }()

  /// Creates an encoder with the options of Foundation's, and with its formats of `Date`, `Data`, `URL` and `Decimal`.
  init(_ options: JSONEncoder) {
    self = .foundation
    userInfo = options.userInfo
    let formatting: JSONEncoder.OutputFormatting = options.outputFormatting
    if formatting.contains(.prettyPrinted) { outputFormatting.insert(.prettyPrinted) }
    if formatting.contains(.sortedKeys) { outputFormatting.insert(.sortedKeys) }
    if !formatting.contains(.withoutEscapingSlashes) { outputFormatting.insert(.escapingSlashes) }
    switch options.keyEncodingStrategy {
    case .useDefaultKeys: break
    case .convertToSnakeCase: keyEncodingStrategy = .convertToSnakeCase
    case .custom(let convert): keyEncodingStrategy = .custom(convert)
    @unknown default: break
    }
    if case .convertToString(let positive, let negative, let nan) =
      options.nonConformingFloatEncodingStrategy
    {
      nonConformingFloatEncodingStrategy = .convertToString(
        positiveInfinity: positive, negativeInfinity: negative, nan: nan)
    }
    if let date = Self.function(for: options.dateEncodingStrategy) {
      setFunction(for: Date.self, date)
    }
    if let data = Self.function(for: options.dataEncodingStrategy) {
      setFunction(for: Data.self, data)
    }
  }

  private typealias Function<Value> = @Sendable (Value, ValueEncoder) throws -> Void

  /// Returns a function that may use the encoder in any way, as a type's own method does.
  private static func custom<Value>(
    _ encode: @escaping @Sendable (Value, any Encoder) throws -> Void
  ) -> Function<Value> {
    { value, encoder in
      try encode(value, encoder)
      encoder.endSingleValue()
    }
  }

  private static func function(for strategy: JSONEncoder.DateEncodingStrategy) -> Function<Date>? {
    switch strategy {
    case .deferredToDate: return nil
    case .secondsSince1970: return { try $1.encode(finite: $0.timeIntervalSince1970) }
    case .millisecondsSince1970: return { try $1.encode(finite: 1000 * $0.timeIntervalSince1970) }
    case .iso8601: return { try ISO8601.text(of: $0).encode(to: $1) }
    #if canImport(Darwin)
      case .formatted(let formatter): return { try formatter.string(from: $0).encode(to: $1) }
    #endif
    case .custom(let encode): return custom(encode)
    @unknown default: return { throw $1.invalid($0, "the date strategy is not supported") }
    }
  }

  private static func function(for strategy: JSONEncoder.DataEncodingStrategy) -> Function<Data>? {
    switch strategy {
    case .deferredToData: return custom { try $0.encode(to: $1) }
    case .base64: return nil
    case .custom(let encode): return custom(encode)
    @unknown default: return { throw $1.invalid($0, "the data strategy is not supported") }
    }
  }
}

extension ValueEncoder {
  /// Encodes a timestamp, to which the strategy for infinity and NaN does not apply.
  fileprivate func encode(finite value: Double) throws {
    guard value.isFinite else { throw invalid(value, "JSON cannot represent \(value)") }
    try value.encode(to: self)
  }

  fileprivate func invalid(_ value: Any, _ message: String) -> EncodingError {
    .invalidValue(value, EncodingError.Context(codingPath: codingPath, debugDescription: message))
  }
}
