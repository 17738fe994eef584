/// The functions that replace the `Codable` conformance of some types.
///
/// A coder has only a few, so a linear search is quicker than hashing.
struct CustomTypes: Sendable {
  /// A `CustomDecoding` or a `CustomEncoding`.
  typealias Function = any AnyObject & Sendable

  private var functions: [(type: ObjectIdentifier, isScalar: Bool, function: Function)] = []
  /// Whether a type with a fast path has a function, which turns all fast paths off.
  private(set) var includesPlainType: Bool = false
  /// Whether a scalar type has a function; a session clears it while a final function runs.
  var replacesScalars: Bool = false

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
    if isScalar { replacesScalars = true }
    if Self.plainTypes.contains(where: { $0 == type }) { includesPlainType = true }
  }

  @inline(__always)
  func function(for type: any Any.Type) -> Function? {
    for index in functions.indices where functions[index].type == ObjectIdentifier(type) {
      return replacesScalars || !functions[index].isScalar ? functions[index].function : nil
    }
    return nil
  }

  /// Whether a container must pass a scalar of this type to its generic method.
  @inline(__always)
  func replaces(_ type: any Any.Type) -> Bool {
    _slowPath(replacesScalars) && function(for: type) != nil
  }
}

package typealias CodableInteger = FixedWidthInteger & Codable
typealias CustomDecoding<Value> = CustomFunction<(), ValueDecoder, Value>
typealias CustomEncoding<Value> = CustomFunction<Value, ValueEncoder, ()>

/// A function that codes values of one type, boxed so that calling it needs no dynamic cast.
final class CustomFunction<Input, Coder, Output>: Sendable {
  let call: @Sendable (Input, Coder) throws -> Output
  /// Whether the functions for scalars are suspended while this one runs.
  let isFinal: Bool

  init(isFinal: Bool, _ call: @escaping @Sendable (Input, Coder) throws -> Output) {
    (self.isFinal, self.call) = (isFinal, call)
  }

  /// Returns the box that a coder's `CustomTypes` holds for a type.
  static func from(_ function: CustomTypes.Function) -> CustomFunction {
    // SAFETY: `setFunction` stores its coder's kind of box for `Value` under `Value`, and nothing else.
    unsafe unsafeDowncast(function, to: CustomFunction.self)
  }
}
