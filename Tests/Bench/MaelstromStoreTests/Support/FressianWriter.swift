/// Writes a file of a journal as Maelstrom does.
struct FressianWriter {
  var bytes: [UInt8] = []
  /// The names in the cache; a keyword takes a place of its own before its name's.
  private var cache: [String] = []
  private var hasRecords = false

  /// Notes that a message was sent or received.
  mutating func event(
    _ id: Int, at time: Int64, isSend: Bool, message: Int, from source: String,
    to destination: String, _ body: TestValue.Members
  ) {
    beginRecord("ev", place: 0)
    integer(Int64(id))
    integer(time)
    keyword(isSend ? "send" : "recv")
    beginRecord("msg", place: 1)
    hasRecords = true
    integer(Int64(message))
    name(source)
    name(destination)
    bytes += [0xC0, 0xED]
    for (name, value) in body {
      keyword(name)
      switch value {
      case .string(let type) where name == "type": self.name(type)
      case _ where name == "type": if !reference("=" + value.json) { write(value) }
      default: write(value)
      }
    }
    bytes.append(0xFD)
  }

  private mutating func beginRecord(_ tag: String, place: UInt8) {
    if hasRecords { return bytes.append(0xA0 + place) }
    bytes.append(0xEF)
    string(tag)
    integer(4)
  }

  // MARK: Values

  mutating func write(_ value: TestValue) {
    switch value {
    case .null: bytes.append(0xF7)
    case .boolean(let value): bytes.append(value ? 0xF5 : 0xF6)
    case .integer(let value): integer(value)
    case .digits(let digits): largeInteger(digits)
    case .string(let text): string(text)
    case .keyword(let text): keyword(text)
    case .list(let values):
      beginList(values.count)
      for value in values { write(value) }
    case .object(let members):
      bytes.append(0xC0)
      beginList(2 * members.count)
      for member in members {
        string(member.name)
        write(member.value)
      }
    }
  }

  private mutating func beginList(_ count: Int) {
    if count < 8 { return bytes.append(0xE4 + UInt8(count)) }
    bytes.append(0xEC)
    integer(Int64(count))
  }

  /// Writes an integer in as few bytes as it has a code for.
  mutating func integer(_ value: Int64) {
    if value == -1 { return bytes.append(0xFF) }
    if (0..<64).contains(value) { return bytes.append(UInt8(value)) }
    let codes: [(zero: Int64, reach: Range<Int64>)] = [
      (0x50, -16..<16), (0x68, -8..<8), (0x72, -2..<2), (0x76, -2..<2), (0x7A, -2..<2),
      (0x7E, -2..<2),
    ]
    for (place, code) in codes.enumerated() {
      let bits = Int64(8 * (place + 1))
      guard code.reach.contains(value >> bits) else { continue }
      bytes.append(UInt8(code.zero + value >> bits))
      return append(value, byteCount: place + 1)
    }
    bytes.append(0xF8)
    append(value, byteCount: 8)
  }

  private mutating func append(_ value: Int64, byteCount: Int) {
    for place in (0..<byteCount).reversed() {
      bytes.append(UInt8(truncatingIfNeeded: value >> Int64(8 * place)))
    }
  }

  private mutating func largeInteger(_ digits: String) {
    var magnitude: [UInt8] = [0]
    for digit in digits.utf8 where digit != UInt8(ascii: "-") {
      var carry = Int(digit) - 0x30
      for place in magnitude.indices.reversed() {
        let value = Int(magnitude[place]) * 10 + carry
        magnitude[place] = UInt8(value & 0xFF)
        carry = value >> 8
      }
      if carry > 0 { magnitude.insert(UInt8(carry), at: 0) }
    }
    if magnitude[0] >= 0x80 { magnitude.insert(0, at: 0) }
    if digits.first == "-" {
      var carry = true
      for place in magnitude.indices.reversed() {
        magnitude[place] = ~magnitude[place]
        if carry { (magnitude[place], carry) = magnitude[place].addingReportingOverflow(1) }
      }
    }
    bytes += [0xC6, 0xD9]
    integer(Int64(magnitude.count))
    bytes += magnitude
  }

  /// Writes a string by its UTF-16 units, as Java does; a long one in parts.
  private mutating func string(_ text: String) {
    var encoded: [UInt8] = []
    for unit in text.utf16 {
      switch unit {
      case 0..<0x80: encoded.append(UInt8(unit))
      case 0x80..<0x800: encoded += [0xC0 | UInt8(unit >> 6), 0x80 | UInt8(unit & 0x3F)]
      default:
        encoded += [
          0xE0 | UInt8(unit >> 12), 0x80 | UInt8(unit >> 6 & 0x3F), 0x80 | UInt8(unit & 0x3F),
        ]
      }
    }
    // A part may end within a character; real ones have some 65,536 bytes.
    while encoded.count > 100 {
      bytes += [0xE2, 50]
      bytes += encoded.prefix(50)
      encoded.removeFirst(50)
    }
    if encoded.count < 8 {
      bytes.append(0xDA + UInt8(encoded.count))
    } else {
      bytes.append(0xE3)
      integer(Int64(encoded.count))
    }
    bytes += encoded
  }

  // MARK: Names

  mutating func name(_ text: String) {
    if !reference(text) { string(text) }
  }

  mutating func keyword(_ text: String) {
    if reference(":" + text) { return }
    let parts = text.split(separator: "/", maxSplits: 1).map(String.init)
    bytes += parts.count == 2 ? [0xCA] : [0xCA, 0xF7]
    for part in parts.count == 2 ? parts : [text] { name(part) }
  }

  /// Writes a reference to a name that is in the cache; puts one there that is not.
  private mutating func reference(_ name: String) -> Bool {
    guard let place = cache.firstIndex(of: name) else {
      cache.append(name)
      bytes.append(0xCD)
      return false
    }
    if place < 32 {
      bytes.append(0x80 + UInt8(place))
    } else {
      bytes.append(0xCC)
      integer(Int64(place))
    }
    return true
  }
}
