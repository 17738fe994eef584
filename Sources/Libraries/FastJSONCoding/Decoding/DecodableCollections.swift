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
    for position in 0..<count {
      let key: ElementKey = ElementKey(index: position)
      elements.append(try session.decode(Element.self, at: index, key: key, node: decoder.node))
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
      if members.index(forKey: name) == nil {
        let key: PlainKey = PlainKey(stringValue: name)
        members[name] = try session.decode(Value.self, at: index + 1, key: key, node: decoder.node)
      }
      index = session[index + 1].next
    }
    return identity(members, as: type)
  }
}
