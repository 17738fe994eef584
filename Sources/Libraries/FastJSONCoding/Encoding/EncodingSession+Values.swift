// Writing scalars, and values of any type.

import FastJSON

extension EncodingSession {
  /// Encodes a value of any type with the given encoder.
  ///
  /// - Parameter isNew: whether the encoder is new, as opposed to a single-value container.
  /// - Returns: false if a function or `EncodableDictionary` has replaced the value's own method.
  @discardableResult
  func encode<Value: Encodable>(_ value: Value, by encoder: ValueEncoder, isNew: Bool) throws
    -> Bool
  {
    if let function = options.customTypes.function(for: Value.self) {
      let custom: CustomEncoding<Value> = .from(function)
      let replaced: Bool = options.customTypes.replacesScalars
      if custom.isFinal { options.customTypes.replacesScalars = false }
      defer { options.customTypes.replacesScalars = replaced }
      try custom.call(value, encoder)
      return false
    }
    if !options.keyEncodingStrategy.isDefault,
      let dictionary = Value.self as? any EncodableDictionary.Type,
      try dictionary.encode(value, by: encoder, isNew: isNew)
    {
      return false
    }
    try value.encode(to: encoder)
    return true
  }

  // MARK: Types that need no encoder

  /// Writes the types that `CustomTypes.plainTypes` lists directly, and nothing for other types.
  ///
  /// - Returns: whether it was written.
  @inline(__always)
  func plain<Value>(_ value: Value) -> Bool {
    guard !options.customTypes.includesPlainType else { return false }
    if Value.self == String.self {
      string(identity(value, as: String.self))
    } else if Value.self == Int.self {
      emitter.integer(identity(value, as: Int.self))
    } else if Value.self == [Int].self {
      array(identity(value, as: [Int].self)) { emitter.integer($0) }
    } else if Value.self == [String].self {
      array(identity(value, as: [String].self), string)
    } else if Value.self == [Double].self, identity(value, as: [Double].self).allSatisfy(\.isFinite)
    {
      array(identity(value, as: [Double].self), number)
    } else if Value.self == [String: Int].self {
      emitter.beginObject()
      for (key, element) in identity(value, as: [String: Int].self) {
        name(key)
        emitter.integer(element)
      }
      emitter.endObject()
    } else if Value.self == RawJSON.self {
      raw(identity(value, as: RawJSON.self))
    } else if Value.self == [RawJSON].self {
      array(identity(value, as: [RawJSON].self), raw)
    } else {
      return false
    }
    return true
  }

  @inline(__always)
  private func array<Element>(_ elements: [Element], _ write: (Element) -> Void) {
    emitter.beginArray()
    for element in elements { write(element) }
    emitter.endArray()
  }

  // MARK: Tokens

  /// Writes a raw value verbatim.
  func raw(_ value: RawJSON) { value.bytes.withBytes { emitter.raw($0) } }

  /// Writes a string.
  @inline(__always)
  func string(_ value: String) {
    let start: Int = emitter.count
    emitter.string(value)
    if options.outputFormatting.contains(.escapingSlashes) { escapeSlashes(from: start) }
  }

  /// Writes a name without checking for duplicates, which `beginMember` does.
  @inline(never)
  func name(_ name: String) {
    let start: Int = emitter.count
    emitter.name(name)
    if options.outputFormatting.contains(.escapingSlashes) { escapeSlashes(from: start) }
  }

  /// Puts a backslash before each slash that has been written from `start` on.
  @inline(never)
  private func escapeSlashes(from start: Int) {
    let slash: UInt8 = UInt8(ascii: "/")
    let written: JSONSlice = JSONSlice(start: start, end: emitter.count)
    guard let first = emitter.bytes.firstPosition(of: slash, in: written) else { return }
    var rest: JSONEmitter = unescaped.take() ?? JSONEmitter(capacity: 256)
    rest.removeAll()
    rest.literal(emitter.bytes.extracting(first..<written.end))
    emitter.truncate(to: first)
    var position: Int = 0
    while position < rest.count {
      let afterSlash: JSONSlice = JSONSlice(start: position + 1, end: rest.count)
      let next: Int = rest.bytes.firstPosition(of: slash, in: afterSlash) ?? rest.count
      emitter.literal(UInt8(ascii: "\\"))
      emitter.literal(rest.bytes.extracting(position..<next))
      position = next
    }
    unescaped = consume rest
  }

  /// Writes a finite `Double` as Foundation does: in the shortest form that round-trips, without a trailing
  /// `.0`.
  func number(_ value: Double) {
    if value.magnitude < 1e15, let integer = Self.integer(value) {
      emitter.integer(integer)
    } else {
      emitter.double(value)
      dropEmptyFraction()
    }
  }

  /// Writes a finite `Float` as Foundation does: in the shortest form that round-trips, without a trailing
  /// `.0`.
  func number(_ value: Float) {
    if value.magnitude < 1e7, let integer = Self.integer(Double(value)) {
      emitter.integer(integer)
    } else {
      value.description.withBytes { emitter.raw($0) }
      dropEmptyFraction()
    }
  }

  /// A number as an integer, if it is one and not negative zero.
  ///
  /// `Int64(exactly:)` would call the C math library, which a program may not link.
  private static func integer(_ value: Double) -> Int64? {
    let integer = Int64(value)
    guard Double(integer) == value, integer != 0 || value.sign == .plus else { return nil }
    return integer
  }

  /// Removes a trailing `.0` from the output.
  private func dropEmptyFraction() {
    let count = emitter.count
    let end = emitter.bytes.word(at: count - 2, count: 2)
    if end == UInt64(UInt8(ascii: ".")) | UInt64(UInt8(ascii: "0")) << 8 {
      emitter.truncate(to: count - 2)
    }
  }

  /// Returns the strategy's string for infinity or NaN, which JSON cannot represent.
  ///
  /// - Throws: `EncodingError.invalidValue` if the strategy has no string.
  func replacement(_ value: some BinaryFloatingPoint, at path: EncodingPath) throws -> String {
    guard
      case .convertToString(let positive, let negative, let nan) =
        options.nonConformingFloatEncodingStrategy
    else {
      let name: String = value.isNaN ? "nan" : value.sign == .minus ? "-inf" : "inf"
      throw EncodingError(value, at: keys(of: path), "JSON cannot represent " + name)
    }
    return value.isNaN ? nan : value.sign == .minus ? negative : positive
  }
}
