import FastJSON

/// The state that all decoders and containers of one text share.
///
/// A class, because a container is a value that is copied and must nevertheless remember which member
/// of its object comes next, and because containers may outlive the call that made them.
final class DecodingSession {
  let text: TextBytes
  let options: FastJSONDecoder.Options
  /// The entry of a null for members that are not there.
  let absence: UInt32

  // SAFETY: accesses do not overlap, for the reasons that `EncodingSession` gives.

  /// The values and names of the text.
  @safe @exclusivity(unchecked) var entries: [IndexEntry]
  @safe @exclusivity(unchecked) var path = CodingPathStack()
  /// Members by name, for the objects that are not searched linearly.
  @safe @exclusivity(unchecked) var tables: [UInt32: [ExactName: UInt32]] = [:]
  /// Objects that are known to have no duplicate names, indexed by their member count modulo 16.
  @safe @exclusivity(unchecked) var knownObjects = InlineArray<16, UInt32>(repeating: .max)
  /// The numbers of converted names, by the original name.
  @safe @exclusivity(unchecked) var nameNumbers: [ExactName: UInt32] = [:]
  /// The same numbers by the converted name.
  @safe @exclusivity(unchecked) var camelNumbers: [ExactName: UInt32] = [:]
  /// The converted names, by their numbers from 1.
  @safe @exclusivity(unchecked) var camelNames: [String] = []

  init(_ text: TextBytes, _ index: consuming TextIndex, _ options: FastJSONDecoder.Options) {
    self.text = text
    self.options = options
    entries = index.take()
    absence = UInt32(truncatingIfNeeded: entries.count &- 1)
  }

  @inline(__always)
  subscript(index: UInt32) -> IndexEntry { entries[Int(index)] }

  /// Decodes a value of any type, as the value of a key.
  ///
  /// - Parameter node: of the container that the key belongs to.
  func decode<Value: Decodable>(
    _ type: Value.Type, at index: UInt32, key: some CodingKey, node: PathNode
  ) throws -> Value {
    try plain(type, at: index) {
      let mark = path.mark
      path.push(node, key)
      defer { path.pop(to: mark) }
      return try general(
        type,
        ValueDecoder(
          session: self, node: .none, index: index, depth: UInt32(truncatingIfNeeded: path.count)))
    }
  }

  /// Decodes a value of any type where a decoder stands.
  func decode<Value: Decodable>(_ type: Value.Type, by decoder: ValueDecoder) throws -> Value {
    try plain(type, at: decoder.index) { try general(type, decoder) }
  }

  /// Reads common scalars and collections of them directly.
  ///
  /// Other types go to `general`, and so do values that do not fit, since it makes the error.
  ///
  /// An array's own initializer would call a witness for each element. The result is not optional, since
  /// generic code would have to look up the optional's type.
  @inline(__always)
  private func plain<Value>(
    _ type: Value.Type, at index: UInt32, else general: () throws -> Value
  ) rethrows -> Value {
    guard options.customTypes.isEmpty else { return try general() }
    if Value.self == String.self, let value = try? string(at: index) {
      return identity(value, as: Value.self)
    }
    if Value.self == Int.self, let value = try? integer(Int.self, at: index) {
      return identity(value, as: Value.self)
    }
    if Value.self == [Int].self, let value = integers(at: index) {
      return identity(value, as: Value.self)
    }
    if Value.self == [String].self, let value = strings(at: index) {
      return identity(value, as: Value.self)
    }
    if Value.self == [Double].self, let value = doubles(at: index) {
      return identity(value, as: Value.self)
    }
    if Value.self == [String: Int].self, let value = integersByName(at: index) {
      return identity(value, as: Value.self)
    }
    if Value.self == RawJSON.self { return identity(raw(at: index), as: Value.self) }
    if Value.self == [RawJSON].self, let value = rawValues(at: index) {
      return identity(value, as: Value.self)
    }
    return try general()
  }

  private func general<Value: Decodable>(
    _ type: Value.Type, _ decoder: ValueDecoder
  ) throws -> Value {
    if !options.customTypes.isEmpty, let custom = options.customTypes[ObjectIdentifier(type)] {
      return try decode(type, custom, decoder)
    }
    if !options.keyDecodingStrategy.isDefault, type is any StringKeyedDictionary.Type {
      keepNames(of: decoder.index)
    }
    return try Value(from: decoder)
  }

  /// Decodes a value with the custom function for its type.
  ///
  /// Not inlined, so that other callers do not look up the optional's type.
  @inline(never)
  private func decode<Value>(
    _ type: Value.Type, _ custom: (any Decoder) throws -> Any, _ decoder: ValueDecoder
  ) throws -> Value {
    guard let value = try custom(decoder) as? Value else {
      preconditionFailure("what decodes \(type) gives something else")
    }
    return value
  }
}

/// A dictionary whose keys are data, and not names that a program chose: no strategy converts them.
protocol StringKeyedDictionary {}

extension Dictionary: StringKeyedDictionary where Key == String {}
