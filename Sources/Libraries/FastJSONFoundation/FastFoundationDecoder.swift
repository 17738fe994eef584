@_exported import FastJSON
@_exported import FastJSONCoding
import Synchronization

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
/// Input that only Foundation reads is passed on to it, and is then no faster: JSON5, `assumesTopLevelDictionary`, a
/// comma before a closing bracket, and documents longer than `FastJSONDecoder.maximumByteCount`.
///
/// ## Differences from JSONDecoder
///
/// - Invalid numbers and strings are refused even in values that the type does not ask for.
/// - An unpaired surrogate (`"\ud800"`) becomes U+FFFD, and a number too small for its floating-point type becomes
///   zero. Foundation refuses both.
/// - An integer with a fraction or an exponent is computed exactly: `1.0000000000000001` is refused.
/// - Names are equal if their bytes are; for Foundation, if they are canonically equivalent.
/// - A null instead of a `Bool` throws `valueNotFound`; Foundation throws `typeMismatch`.
/// - Errors have other descriptions, and those about numbers and dates have the full coding path.
open class FastFoundationDecoder: JSONDecoder, @unchecked Sendable {
  /// The current options, translated; nil after one has changed.
  ///
  /// Foundation locks for each option that is read, which would dominate the time for a short document. This lock is
  /// taken by each call and after each change. Foundation's is taken while it is held, never the other way round.
  private let cache: Mutex<Configuration?> = Mutex(nil)

  /// A class, so that taking it from the cache retains one reference.
  private final class Configuration: Sendable {
    let decoder: FastJSONDecoder
    /// Whether an option is set that only Foundation implements.
    let needsFoundation: Bool

    init(_ options: JSONDecoder) {
      decoder = FastJSONDecoder(options)
      needsFoundation = options.allowsJSON5 || options.assumesTopLevelDictionary
    }
  }

  /// Creates a decoder with Foundation's default options.
  public override init() { super.init() }

  // MARK: Options

  /// How dates are read.
  open override var dateDecodingStrategy: DateDecodingStrategy { didSet { invalidate() } }
  /// How `Data` values are read.
  open override var dataDecodingStrategy: DataDecodingStrategy { didSet { invalidate() } }
  /// How names are converted before they are compared with keys.
  open override var keyDecodingStrategy: KeyDecodingStrategy { didSet { invalidate() } }
  /// How infinity and NaN are read.
  open override var nonConformingFloatDecodingStrategy: NonConformingFloatDecodingStrategy {
    didSet { invalidate() }
  }
  /// The `userInfo` of the decoders that types receive.
  open override var userInfo: [CodingUserInfoKey: any Sendable] { didSet { invalidate() } }
  /// Whether the input is JSON5, which Foundation then decodes.
  open override var allowsJSON5: Bool { didSet { invalidate() } }
  /// Whether the outermost braces may be missing; Foundation then decodes the input.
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
    guard let decoder = try decoder(for: data) else { return try super.decode(type, from: data) }
    return try decoder.decode(type)
  }

  /// Decodes a value that needs a configuration from a JSON document.
  ///
  /// - Throws: `DecodingError`, or what the type throws.
  open override func decode<T: DecodableWithConfiguration>(
    _ type: T.Type, from data: Data, configuration: T.DecodingConfiguration
  ) throws -> T {
    guard let decoder = try decoder(for: data) else {
      return try super.decode(type, from: data, configuration: configuration)
    }
    return try T(from: decoder, configuration: configuration)
  }

  /// Validates a document and returns the decoder of its value, or nil if it is left to Foundation.
  private func decoder(for data: Data) throws -> ValueDecoder? {
    let configuration: Configuration = configuration
    guard !configuration.needsFoundation else { return nil }
    let text: [UInt8] = try data.transcodedToUTF8()
    guard text.count <= FastJSONDecoder.maximumByteCount else { return nil }
    do {
      return try configuration.decoder.decoder(for: text)
    } catch let error as DecodingError where Self.isTrailingComma(error, in: text) {
      return nil
    }
  }

  /// Whether a syntax error is a closing bracket after a comma.
  private static func isTrailingComma(_ error: DecodingError, in text: [UInt8]) -> Bool {
    guard let cause = error.context?.underlyingError as? JSONError, cause.offset < text.count
    else { return false }
    return "]}".utf8.contains(text[cause.offset])
      && text[..<cause.offset].last { $0 > UInt8(ascii: " ") } == UInt8(ascii: ",")
  }
}
