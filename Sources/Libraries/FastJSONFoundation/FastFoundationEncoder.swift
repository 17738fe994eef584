import FastJSONCoding
import MKLibc

#if canImport(FoundationEssentials)
  import FoundationEssentials
#else
  import Foundation
#endif

/// A faster `JSONEncoder`: change the name of the type and keep the rest of your code.
///
///     let encoder = FastFoundationEncoder()
///     encoder.outputFormatting = [.prettyPrinted, .sortedKeys]
///     let data = try encoder.encode(order)
///
/// It is a subclass, so it has all of Foundation's options and can be passed to any API that takes a `JSONEncoder`.
/// `Date`, `Data`, `URL`, `Decimal` and `UUID` have Foundation's formats, and with `sortedKeys` both write the same bytes.
///
/// Any `Encodable` type gets the same result as with `JSONEncoder`, except in the cases that
/// docs/json.md lists. Above all, members are written in the order in which the type encodes them
/// unless `sortedKeys` is set, and errors have other descriptions.
open class FastFoundationEncoder: JSONEncoder, @unchecked Sendable {
  /// The translated options, which are cached and locked as in `FastFoundationDecoder`.
  private let cache: PlainMutex<FastJSONEncoder?> = PlainMutex(nil)
  private static let defaults: FastJSONEncoder = FastJSONEncoder(JSONEncoder())

  /// Creates an encoder with Foundation's default options.
  public override init() {
    super.init()
    // A subclass may override the options.
    if Self.self == FastFoundationEncoder.self { cache.withLock { $0 = Self.defaults } }
  }

  // MARK: Options

  open override var outputFormatting: OutputFormatting { didSet { invalidate() } }
  open override var dateEncodingStrategy: DateEncodingStrategy { didSet { invalidate() } }
  open override var dataEncodingStrategy: DataEncodingStrategy { didSet { invalidate() } }
  open override var keyEncodingStrategy: KeyEncodingStrategy { didSet { invalidate() } }
  open override var nonConformingFloatEncodingStrategy: NonConformingFloatEncodingStrategy {
    didSet { invalidate() }
  }
  open override var userInfo: [CodingUserInfoKey: any Sendable] { didSet { invalidate() } }

  private func invalidate() { cache.withLock { $0 = nil } }

  /// A `FastJSONEncoder` with the current options and Foundation's formats, for output to bytes or a `JSONEmitter`.
  public var base: FastJSONEncoder {
    cache.withLock { cached in
      let encoder: FastJSONEncoder = cached ?? FastJSONEncoder(self)
      if cached == nil { cached = encoder }
      return encoder
    }
  }

  // MARK: Encoding

  /// Encodes a value as a JSON document.
  ///
  /// - Throws: `EncodingError`, or what the type throws.
  open override func encode<T: Encodable>(_ value: T) throws -> Data {
    try base.encode(value, copy: Data.init(copying:))
  }

  /// Encodes a value that needs a configuration as a JSON document.
  ///
  /// - Throws: `EncodingError`, or what the type throws.
  open override func encode<T: EncodableWithConfiguration>(
    _ value: T, configuration: T.EncodingConfiguration
  ) throws -> Data {
    try base.encode(
      Configured(value: value, configuration: configuration), copy: Data.init(copying:))
  }

  private struct Configured<Value: EncodableWithConfiguration>: Encodable {
    let value: Value
    let configuration: Value.EncodingConfiguration

    func encode(to encoder: any Encoder) throws {
      try value.encode(to: encoder, configuration: configuration)
    }
  }
}
