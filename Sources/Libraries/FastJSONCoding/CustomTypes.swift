/// The functions that replace the `Codable` conformance of some types.
///
/// A coder has only a few, so a linear search is quicker than hashing.
struct CustomTypes: Sendable {
  /// A `CustomDecoding` or a `CustomEncoding`.
  typealias Function = any AnyObject & Sendable

  private var functions: [(type: ObjectIdentifier, isScalar: Bool, function: Function)] = []
  /// Whether a type with a fast path has a function, which turns all fast paths off.
  private(set) var includesPlainType: Bool = false
  private(set) var includesScalar: Bool = false

  /// The types for which the containers have methods of their own.
  static let scalarTypes: [any Any.Type] = [
    Bool.self, String.self, Int.self, Double.self, UInt.self, Int64.self, UInt64.self, Float.self,
    Int8.self, Int16.self, Int32.self, Int128.self, UInt8.self, UInt16.self, UInt32.self,
    UInt128.self,
  ]

  /// The types that the coders read and write directly, and their element types.
  private static let plainTypes: [any Any.Type] = [
    String.self, Int.self, Double.self, RawJSON.self, [String].self, [Int].self, [Double].self,
    [RawJSON].self, [[RawJSON]].self, [String: Int].self,
  ]

  static func isScalar(_ type: any Any.Type) -> Bool { scalarTypes.contains { $0 == type } }

  mutating func set(_ function: Function, for type: any Any.Type) {
    let isScalar: Bool = Self.isScalar(type)
    functions.removeAll { $0.type == ObjectIdentifier(type) }
    functions.append((ObjectIdentifier(type), isScalar, function))
    if isScalar { includesScalar = true }
    if Self.plainTypes.contains(where: { $0 == type }) { includesPlainType = true }
  }

  @inline(__always)
  func function(for type: any Any.Type, includingScalars: Bool) -> Function? {
    for index in functions.indices where functions[index].type == ObjectIdentifier(type) {
      return includingScalars || !functions[index].isScalar ? functions[index].function : nil
    }
    return nil
  }
}

/// A function that decodes values of one type, boxed so that calling it needs no dynamic cast.
final class CustomDecoding<Value>: Sendable {
  let decode: @Sendable (ValueDecoder) throws -> Value
  /// Whether the functions for scalars are suspended while this one runs.
  let isFinal: Bool

  init(isFinal: Bool, _ decode: @escaping @Sendable (ValueDecoder) throws -> Value) {
    (self.isFinal, self.decode) = (isFinal, decode)
  }

  /// Returns the box that a decoder's `CustomTypes` holds for `Value`.
  static func from(_ function: CustomTypes.Function) -> CustomDecoding {
    // SAFETY: `FastJSONDecoder.setFunction` stores a `CustomDecoding<Value>` under `Value`, and nothing else.
    unsafe unsafeDowncast(function, to: CustomDecoding.self)
  }
}

/// A function that encodes values of one type, boxed so that calling it needs no dynamic cast.
final class CustomEncoding<Value>: Sendable {
  let encode: @Sendable (Value, ValueEncoder) throws -> Void
  /// Whether the functions for scalars are suspended while this one runs.
  let isFinal: Bool

  init(isFinal: Bool, _ encode: @escaping @Sendable (Value, ValueEncoder) throws -> Void) {
    (self.isFinal, self.encode) = (isFinal, encode)
  }

  /// Returns the box that an encoder's `CustomTypes` holds for `Value`.
  static func from(_ function: CustomTypes.Function) -> CustomEncoding {
    // SAFETY: `FastJSONEncoder.setFunction` stores a `CustomEncoding<Value>` under `Value`, and nothing else.
    unsafe unsafeDowncast(function, to: CustomEncoding.self)
  }
}
