@_exported import FastJSON
@_exported import FastJSONCoding
import MKLibc

#if canImport(FoundationEssentials)
  import FoundationEssentials
#else
  import Foundation
#endif

/// A faster `JSONDecoder`: change the name of the type and keep the rest of your code.
///
///     let decoder = FastFoundationDecoder()
///     decoder.dateDecodingStrategy = .iso8601
///     let order = try decoder.decode(Order.self, from: data)
///
/// It is a subclass, so it has all of Foundation's options and can be passed to any API that takes a `JSONDecoder`.
/// `Date`, `Data`, `URL`, `Decimal` and `UUID` have Foundation's formats. The input may have a byte-order mark, and may be
/// UTF-16 or UTF-32.
///
/// Input that only Foundation reads is passed on to it, and is then no faster: JSON5,
/// `assumesTopLevelDictionary`, and documents longer than `FastJSONDecoder.maximumByteCount`.
///
/// Any `Decodable` type gets the same result as with `JSONDecoder`, except in the cases that
/// docs/json.md lists. Above all, invalid numbers and strings are refused even in values that the
/// type does not ask for, and errors have other descriptions.
open class FastFoundationDecoder: JSONDecoder, @unchecked Sendable {
  /// The current options, translated; nil after one has changed.
  ///
  /// Foundation locks for each option that is read, which would dominate the time for a short document. This lock is
  /// taken by each call and after each change. Foundation's is taken while it is held, never the other way round.
  private let cache: PlainMutex<Configuration?> = PlainMutex(nil)

  private struct Configuration {
    static let defaults: Configuration = Configuration(JSONDecoder())

    let decoder: FastJSONDecoder
    /// Whether an option is set that only Foundation implements.
    let needsFoundation: Bool

    init(_ options: JSONDecoder) {
      decoder = FastJSONDecoder(options)
      needsFoundation = options.allowsJSON5 || options.assumesTopLevelDictionary
    }
  }

  /// Creates a decoder with Foundation's default options.
  public override init() {
    super.init()
    // A subclass may override the options.
    if Self.self == FastFoundationDecoder.self { cache.withLock { $0 = .defaults } }
  }

  // MARK: Options

  open override var dateDecodingStrategy: DateDecodingStrategy { didSet { invalidate() } }
  open override var dataDecodingStrategy: DataDecodingStrategy { didSet { invalidate() } }
  open override var keyDecodingStrategy: KeyDecodingStrategy { didSet { invalidate() } }
  open override var nonConformingFloatDecodingStrategy: NonConformingFloatDecodingStrategy {
    didSet { invalidate() }
  }
  open override var userInfo: [CodingUserInfoKey: any Sendable] { didSet { invalidate() } }
  open override var allowsJSON5: Bool { didSet { invalidate() } }
  open override var assumesTopLevelDictionary: Bool { didSet { invalidate() } }

  private func invalidate() { cache.withLock { $0 = nil } }

  private var configuration: Configuration {
    cache.withLock { cached in
      let configuration: Configuration = cached ?? Configuration(self)
      cached = configuration
      return configuration
    }
  }

  /// A `FastJSONDecoder` with the current options and Foundation's formats, for input other than `Data`.
  ///
  /// Pass it to `OwnedJSON.decode(_:by:)` or `JSONLinesReader.next(_:by:)`. It reads only RFC 8259 in UTF-8.
  public var base: FastJSONDecoder { configuration.decoder }

  // MARK: Decoding

  /// Decodes a value from a JSON document.
  ///
  /// - Throws: `DecodingError`, or what the type throws.
  open override func decode<T: Decodable>(_ type: T.Type, from data: Data) throws -> T {
    try decode(data) {
      try $0.decode(type)
    } byFoundation: {
      try super.decode(type, from: data)
    }
  }

  /// Decodes a value that needs a configuration from a JSON document.
  ///
  /// - Throws: `DecodingError`, or what the type throws.
  open override func decode<T: DecodableWithConfiguration>(
    _ type: T.Type, from data: Data, configuration: T.DecodingConfiguration
  ) throws -> T {
    try decode(data) {
      try type.init(from: $0, configuration: configuration)
    } byFoundation: {
      try super.decode(type, from: data, configuration: configuration)
    }
  }

  /// Decodes a document with the first function, or leaves it to Foundation with the second.
  private func decode<T>(
    _ data: Data, by decode: (ValueDecoder) throws -> T, byFoundation: () throws -> T
  ) throws -> T {
    let configuration: Configuration = configuration
    guard !configuration.needsFoundation else { return try byFoundation() }
    return try data.withUTF8 { text in
      guard text.byteCount <= FastJSONDecoder.maximumByteCount else { return try byFoundation() }
      return try configuration.decoder.decode(
        borrowing: text, repair: [UInt8].init(removingTrailingCommasFrom:), by: decode)
    }
  }
}
