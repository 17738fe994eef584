/// The functions that replace the `Codable` conformance of some types.
///
/// A coder has only a few, so a linear search is quicker than hashing.
struct CustomTypes: Sendable {
  /// A `CustomDecoding` or a `CustomEncoding`.
  typealias Function = any AnyObject & Sendable

  private var functions: [(type: ObjectIdentifier, function: Function)] = []
  /// Whether one of `plainTypes` has a function, which turns the fast paths for all of them off.
  private(set) var includesPlainType: Bool = false

  /// The types that the coders read and write directly, and their element types.
  private static var plainTypes: [any Any.Type] {
    [
      String.self, Int.self, Double.self, RawJSON.self, [String].self, [Int].self, [Double].self,
      [RawJSON].self, [[RawJSON]].self, [String: Int].self,
    ]
  }

  mutating func set(_ function: Function, for type: any Any.Type) {
    functions.removeAll { $0.type == ObjectIdentifier(type) }
    functions.append((ObjectIdentifier(type), function))
    if Self.plainTypes.contains(where: { $0 == type }) { includesPlainType = true }
  }

  @inline(__always)
  func function(for type: any Any.Type) -> Function? {
    for index in functions.indices where functions[index].type == ObjectIdentifier(type) {
      return functions[index].function
    }
    return nil
  }
}

/// A function that decodes values of one type, boxed so that calling it needs no dynamic cast.
final class CustomDecoding<Value>: Sendable {
  let decode: @Sendable (ValueDecoder) throws -> Value

  init(_ decode: @escaping @Sendable (ValueDecoder) throws -> Value) { self.decode = decode }

  /// Returns the box that a decoder's `CustomTypes` holds for `Value`.
  static func from(_ function: CustomTypes.Function) -> CustomDecoding {
    // SAFETY: `FastJSONDecoder.setFunction` stores a `CustomDecoding<Value>` under `Value`, and nothing else.
    unsafe unsafeDowncast(function, to: CustomDecoding.self)
  }
}

/// A function that encodes values of one type, boxed so that calling it needs no dynamic cast.
final class CustomEncoding<Value>: Sendable {
  let encode: @Sendable (Value, ValueEncoder) throws -> Void

  init(_ encode: @escaping @Sendable (Value, ValueEncoder) throws -> Void) { self.encode = encode }

  /// Returns the box that an encoder's `CustomTypes` holds for `Value`.
  static func from(_ function: CustomTypes.Function) -> CustomEncoding {
    // SAFETY: `FastJSONEncoder.setFunction` stores a `CustomEncoding<Value>` under `Value`, and nothing else.
    unsafe unsafeDowncast(function, to: CustomEncoding.self)
  }
}
