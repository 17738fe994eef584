import FastJSON

/// The state that all decoders and containers of one document share.
///
/// It is a class because containers are copied by value but share look-up state, and because they may outlive
/// the call that created them.
final class DecodingSession {
  private let decoder: FastJSONDecoder
  /// The options that each value needs, copied out of `options`.
  private let customTypes: CustomTypes
  let convertsNames: Bool
  let mirrorsFoundation: Bool
  /// The index of a null entry that represents missing members.
  let missingEntry: UInt32

  // SAFETY: accesses do not overlap, for the reasons that `EncodingSession` gives.

  /// The document, which is replaced by a copy if the session outlives bytes that it borrows.
  @safe @exclusivity(unchecked) var storedText: TextBytes
  /// The values and names of the document.
  @safe @exclusivity(unchecked) var entries: UniqueBuffer<IndexEntry>
  /// Whether a scalar type has a function, and no final function is running.
  @safe @exclusivity(unchecked) private var replacesScalars: Bool
  @safe @exclusivity(unchecked) private var resolvedPath: ResolvedPath = ResolvedPath()
  /// The buffer in which errors are described.
  @safe @exclusivity(unchecked) var message: JSONEmitter?
  /// The hash tables of the large objects, back to back; a slot holds the entry of a name, or 0 if it is empty.
  @safe @exclusivity(unchecked) var slots: UniqueBuffer<UInt32> = UniqueBuffer()
  /// The names that have escapes or that the key strategy has changed.
  @safe @exclusivity(unchecked) var rewrittenNames: RewrittenNames = RewrittenNames()
  /// The values of members by canonically equivalent names, for objects that have needed that.
  @safe @exclusivity(unchecked) var equivalentNames:
    [UInt32: (object: UInt32, values: [String: UInt32])] = [:]

  init(
    _ text: TextBytes, _ entries: consuming UniqueBuffer<IndexEntry>,
    _ decoder: FastJSONDecoder
  ) {
    storedText = text
    self.decoder = decoder
    customTypes = decoder.storage?.options.customTypes ?? CustomTypes()
    replacesScalars = customTypes.includesScalar
    convertsNames = decoder.storage?.convertsNames ?? false
    mirrorsFoundation = decoder.storage?.options.mirrorsFoundation ?? false
    missingEntry = UInt32(truncatingIfNeeded: entries.count)
    let end: Int = text.count
    entries.append(
      IndexEntry(
        start: end, end: end, next: entries.count + 1, info: UInt32(JSONKind.null.rawValue)))
    self.entries = entries
  }

  /// The document; reading it retains nothing.
  ///
  /// SAFETY: it is used only within methods of the session, during which `storedText` stays.
  @inline(__always)
  var text: TextBytes { unsafe storedText.borrowed }

  var options: FastJSONDecoder.Options { decoder.options }

  /// The decoder of the outermost value.
  var root: ValueDecoder { ValueDecoder(path: .root(of: self), index: 0) }

  @inline(__always)
  subscript(index: UInt32) -> IndexEntry { entries[Int(index)] }

  func keys(of path: DecodingPath) -> [any CodingKey] {
    resolvedPath.move(to: path)
    return resolvedPath.keys
  }

  /// Whether a container must pass a scalar of this type to its generic method.
  @inline(__always)
  func hasFunction(for type: any Any.Type) -> Bool {
    _slowPath(replacesScalars) && customTypes.function(for: type, includingScalars: true) != nil
  }

  /// Decodes the value of a member of the object at `path`.
  func decode<Value: Decodable>(
    _ type: Value.Type, at index: UInt32, key: some CodingKey, after path: DecodingPath
  ) throws -> Value {
    try plain(type, at: index) {
      try general(type, ValueDecoder(path: path.appending(key), index: index))
    }
  }

  /// Decodes a value of any type.
  func decode<Value: Decodable>(_ type: Value.Type, at index: UInt32, path: DecodingPath) throws
    -> Value
  {
    try plain(type, at: index) {
      try general(type, ValueDecoder(path: path, index: index))
    }
  }

  /// Reads the types that `CustomTypes.plainTypes` lists directly.
  ///
  /// Other types go to `general`, as do mismatched values, since it creates the error.
  ///
  /// The result is not optional, since generic code would have to look up the optional's type.
  @inline(__always)
  private func plain<Value>(
    _ type: Value.Type, at index: UInt32, else general: () throws -> Value
  ) rethrows -> Value {
    guard !customTypes.includesPlainType else { return try general() }
    let kind: JSONKind = self[index].kind
    if kind == .array {
      if Value.self == [Int].self, let value = integers(at: index) {
        return identity(value, as: Value.self)
      }
      if Value.self == [String].self, let value = strings(at: index) {
        return identity(value, as: Value.self)
      }
      if Value.self == [Double].self, let value = doubles(at: index) {
        return identity(value, as: Value.self)
      }
      if Value.self == [RawJSON].self, let value = rawValues(at: index) {
        return identity(value, as: Value.self)
      }
    } else if kind == .object {
      if Value.self == [String: Int].self, let value = integersByName(at: index) {
        return identity(value, as: Value.self)
      }
    } else if Value.self == String.self, let value = try? string(at: index) {
      return identity(value, as: Value.self)
    } else if Value.self == Int.self, let value = try? integer(Int.self, at: index) {
      return identity(value, as: Value.self)
    }
    if Value.self == RawJSON.self { return identity(raw(at: index), as: Value.self) }
    return try general()
  }

  private func general<Value: Decodable>(
    _ type: Value.Type, _ decoder: ValueDecoder
  ) throws -> Value {
    if let function = customTypes.function(for: type, includingScalars: replacesScalars) {
      let (custom, replaced): (CustomDecoding<Value>, Bool) = (.from(function), replacesScalars)
      if custom.isFinal { replacesScalars = false }
      defer { replacesScalars = replaced }
      return try custom.decode(decoder)
    }
    let kind: JSONKind = self[decoder.index].kind
    if kind == .array, let array = type as? any DecodableArray.Type {
      return try array.decode(as: type, by: decoder)
    }
    // The cast is slow, and the size rules out most types that are not dictionaries.
    if kind == .object, MemoryLayout<Value>.size == MemoryLayout<[String: Int]>.size,
      !(type is AnyClass),
      let dictionary = type as? any DecodableDictionary.Type
    {
      return try dictionary.decode(as: type, by: decoder)
    }
    // The type may be a subclass of `Value`.
    return try type.init(from: decoder)
  }
}
