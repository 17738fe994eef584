/// A dictionary with string keys, which are data and which no key strategy converts.
protocol EncodableDictionary {
  /// Encodes the members of a dictionary; returns false for an optional one that is nil.
  ///
  /// - Parameter isNew: whether the encoder is new, as opposed to a single-value container.
  /// - Precondition: `Source` is `Self`.
  static func encode<Source>(_ value: Source, by encoder: ValueEncoder, isNew: Bool) throws -> Bool
}

extension Dictionary: EncodableDictionary where Key == String, Value: Encodable {
  static func encode<Source>(_ value: Source, by encoder: ValueEncoder, isNew: Bool) throws -> Bool
  {
    let session: EncodingSession = encoder.session
    func addMembers(to object: WriterID, at path: EncodingPath) throws {
      for (name, member) in identity(value, as: Self.self) {
        try session.add(member, name, to: object) { path.appending(PlainKey(stringValue: name)) }
      }
    }
    if isNew || !session.options.mirrorsFoundation {
      // Foundation treats the dictionary's key like that of a nested container, unless it is the
      // key of another dictionary.
      let isInDictionary: Bool = encoder.path.ends(with: PlainKey.self)
      try addMembers(
        to: session.container(.object, of: encoder.id),
        at: isInDictionary ? encoder.path : session.nestedPath(encoder.path))
    } else {
      try session.setObject(of: encoder.id) { try addMembers(to: $0, at: encoder.path) }
    }
    return true
  }
}

extension Optional: EncodableDictionary where Wrapped: EncodableDictionary {
  static func encode<Source>(_ value: Source, by encoder: ValueEncoder, isNew: Bool) throws -> Bool
  {
    guard let wrapped = identity(value, as: Self.self) else { return false }
    return try Wrapped.encode(wrapped, by: encoder, isNew: isNew)
  }
}
