import FastJSON

/// The state that all decoders and containers of one document share.
///
/// It is a class because containers are copied by value but share look-up state, and because they may outlive
/// the call that created them.
final class DecodingSession {
  private let decoder: FastJSONDecoder
  /// The options that each value needs, copied out of `options`.
  let convertsNames: Bool
  let mirrorsFoundation: Bool
  /// The index of a null entry that represents missing members.
  let missingEntry: UInt32

  // SAFETY: accesses do not overlap, for the reasons that `EncodingSession` gives.

  /// The document, which is replaced by a copy if the session outlives bytes that it borrows.
  @safe @exclusivity(unchecked) var storedText: TextBytes
  /// The values and names of the document.
  @safe @exclusivity(unchecked) var entries: UniqueBuffer<IndexEntry>
  @safe @exclusivity(unchecked) var customTypes: CustomTypes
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
    convertsNames = decoder.storage?.options.keyDecodingStrategy.isDefault == false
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

  /// Decodes a value of any type, and directly those that `CustomTypes.plainTypes` lists.
  ///
  /// Other types go to `general`, as do mismatched values, since it creates the error.
  @inline(__always)
  func decode<Value: Decodable>(
    _ type: Value.Type, at index: UInt32, path: @autoclosure () -> DecodingPath
  ) throws -> Value {
    guard !customTypes.includesPlainType else {
      return try general(type, ValueDecoder(path: path(), index: index))
    }
    let kind: JSONKind = self[index].kind
    if kind == .array {
      if type == [Int].self, let value = integers(at: index) { return identity(value, as: type) }
      if type == [String].self, let value = strings(at: index) { return identity(value, as: type) }
      if type == [Double].self, let value = doubles(at: index) { return identity(value, as: type) }
      if type == [RawJSON].self, let value = rawValues(at: index) {
        return identity(value, as: type)
      }
    } else if kind == .object {
      if type == [String: Int].self, let value = integersByName(at: index) {
        return identity(value, as: type)
      }
    } else if type == String.self, let value = try? string(at: index) {
      return identity(value, as: type)
    } else if type == Int.self, let value = try? integer(Int.self, at: index) {
      return identity(value, as: type)
    }
    if type == RawJSON.self { return identity(raw(at: index), as: type) }
    return try general(type, ValueDecoder(path: path(), index: index))
  }

  private func general<Value: Decodable>(
    _ type: Value.Type, _ decoder: ValueDecoder
  ) throws -> Value {
    if let function = customTypes.function(for: type) {
      let custom: CustomDecoding<Value> = .from(function)
      let replaced: Bool = customTypes.replacesScalars
      if custom.isFinal { customTypes.replacesScalars = false }
      defer { customTypes.replacesScalars = replaced }
      return try custom.call((), decoder)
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
