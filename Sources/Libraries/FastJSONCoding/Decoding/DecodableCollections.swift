// Arrays and dictionaries that are filled from the index, without their own `init(from:)`.

import FastJSON

/// An array of `Decodable` elements.
///
/// `Array.init(from:)` cannot reserve capacity, and looks up type metadata for each element.
protocol DecodableArray {
  /// Decodes the JSON array at the decoder's position.
  ///
  /// - Precondition: `Value` is `Self`.
  static func decode<Value>(as type: Value.Type, by decoder: ValueDecoder) throws -> Value
}

extension Array: DecodableArray where Element: Decodable {
  static func decode<Value>(as type: Value.Type, by decoder: ValueDecoder) throws -> Value {
    let session: DecodingSession = decoder.session
    let count: Int = session[decoder.index].count
    guard count > 0 else { return identity(Self(), as: type) }
    var elements: Self = []
    // The limit keeps a long array of invalid elements from reserving much memory.
    elements.reserveCapacity(Swift.min(count, 1024))
    var index: UInt32 = decoder.index + 1
    let path: DecodingPath = decoder.path.arrayPath
    for position in 0..<count {
      elements.append(
        try session.decode(Element.self, at: index, path: path.appending(index: position)))
      index = session[index].next
    }
    return identity(elements, as: type)
  }
}

/// A dictionary with string keys, which are data and which no key strategy converts.
protocol DecodableDictionary {
  /// Decodes the JSON object at the decoder's position.
  ///
  /// - Precondition: `Target` is `Self`.
  static func decode<Target>(as type: Target.Type, by decoder: ValueDecoder) throws -> Target
}

extension Dictionary: DecodableDictionary where Key == String, Value: Decodable {
  static func decode<Target>(as type: Target.Type, by decoder: ValueDecoder) throws -> Target {
    let session: DecodingSession = decoder.session
    var members: Self = Self(minimumCapacity: Swift.min(session[decoder.index].count, 1024))
    var index: UInt32 = decoder.index + 1
    while index < session[decoder.index].next {
      let name: String = session.text.text(of: session[index].string)
      // The first of duplicate names wins. Foundation decodes dictionaries itself if it converts
      // keys: it then checks the other values too, and its keys have no `intValue`.
      let isNew: Bool = members.index(forKey: name) == nil
      if isNew || session.convertsNames {
        let key: PlainKey = PlainKey(name, mayBeInteger: !session.convertsNames)
        let value: Value = try session.decode(
          Value.self, at: index + 1, path: decoder.path.appending(key))
        if isNew { members[name] = value }
      }
      index = session[index + 1].next
    }
    return identity(members, as: type)
  }
}
