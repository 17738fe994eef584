import FastJSONCoding
import Synchronization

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
  /// The current options, translated; nil after one has changed.
  ///
  /// Foundation locks for each option that is read, which would dominate the time for a short document. This lock is
  /// taken by each call and after each change. Foundation's is taken while it is held, never the other way round.
  private let cache: Mutex<Configuration?> = Mutex(nil)

  /// A class, so that taking it from the cache retains one reference.
  private final class Configuration: Sendable {
    static let defaults: Configuration = Configuration(JSONEncoder())

    let encoder: FastJSONEncoder

    init(_ options: JSONEncoder) { encoder = FastJSONEncoder(options) }
  }

  /// Creates an encoder with Foundation's default options.
  public override init() {
    super.init()
    // A subclass may override the options.
    if Self.self == FastFoundationEncoder.self { cache.withLock { $0 = .defaults } }
  }

  // MARK: Options

  /// The formatting of the output.
  open override var outputFormatting: OutputFormatting { didSet { invalidate() } }
  /// How dates are written.
  open override var dateEncodingStrategy: DateEncodingStrategy { didSet { invalidate() } }
  /// How `Data` values are written.
  open override var dataEncodingStrategy: DataEncodingStrategy { didSet { invalidate() } }
  /// How keys are converted to names.
  open override var keyEncodingStrategy: KeyEncodingStrategy { didSet { invalidate() } }
  /// How infinity and NaN are written.
  open override var nonConformingFloatEncodingStrategy: NonConformingFloatEncodingStrategy {
    didSet { invalidate() }
  }
  /// The `userInfo` of the encoders that types receive.
  open override var userInfo: [CodingUserInfoKey: any Sendable] { didSet { invalidate() } }

  private func invalidate() { cache.withLock { $0 = nil } }

  private var configuration: Configuration {
    cache.withLock { cached in
      let configuration: Configuration = cached ?? Configuration(self)
      cached = configuration
      return configuration
    }
  }

  /// A `FastJSONEncoder` with the current options and Foundation's formats, for output to bytes or a `JSONEmitter`.
  public var base: FastJSONEncoder { configuration.encoder }

  // MARK: Encoding

  /// Encodes a value as a JSON document.
  ///
  /// - Throws: `EncodingError`, or what the type throws.
  open override func encode<T: Encodable>(_ value: T) throws -> Data {
    try configuration.encoder.encode(value, copy: Data.init(copying:))
  }

  /// Encodes a value that needs a configuration as a JSON document.
  ///
  /// - Throws: `EncodingError`, or what the type throws.
  open override func encode<T: EncodableWithConfiguration>(
    _ value: T, configuration: T.EncodingConfiguration
  ) throws -> Data {
    try self.configuration.encoder.encode(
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
