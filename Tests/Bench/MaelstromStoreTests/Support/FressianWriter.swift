/// Writes a file of a journal as Maelstrom does.
struct FressianWriter {
  var bytes: [UInt8] = []
  /// The names in the cache; a keyword has its own entry before that of its name.
  private var cache: [String] = []
  private var hasRecords = false

  /// Appends the sending or receipt of a message.
  mutating func event(
    _ id: Int, at time: Int64, isSend: Bool, message: Int, from source: String,
    to destination: String, _ body: TestValue.Members
  ) {
    beginRecord("ev", index: 0)
    integer(Int64(id))
    integer(time)
    keyword(isSend ? "send" : "recv")
    beginRecord("msg", index: 1)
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

  private mutating func beginRecord(_ tag: String, index: UInt8) {
    if hasRecords { return bytes.append(0xA0 + index) }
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

  /// Writes an integer in its shortest encoding.
  mutating func integer(_ value: Int64) {
    if value == -1 { return bytes.append(0xFF) }
    if (0..<64).contains(value) { return bytes.append(UInt8(value)) }
    let codes: [(zero: Int64, range: Range<Int64>)] = [
      (0x50, -16..<16), (0x68, -8..<8), (0x72, -2..<2), (0x76, -2..<2), (0x7A, -2..<2),
      (0x7E, -2..<2),
    ]
    for (index, code) in codes.enumerated() {
      let bits = Int64(8 * (index + 1))
      guard code.range.contains(value >> bits) else { continue }
      bytes.append(UInt8(code.zero + (value >> bits)))
      return append(value, byteCount: index + 1)
    }
    bytes.append(0xF8)
    append(value, byteCount: 8)
  }

  private mutating func append(_ value: Int64, byteCount: Int) {
    for index in (0..<byteCount).reversed() {
      bytes.append(UInt8(truncatingIfNeeded: value >> Int64(8 * index)))
    }
  }

  private mutating func largeInteger(_ digits: String) {
    var magnitude: [UInt8] = [0]
    for digit in digits.utf8 where digit != UInt8(ascii: "-") {
      var carry = Int(digit) - 0x30
      for index in magnitude.indices.reversed() {
        let value = Int(magnitude[index]) * 10 + carry
        magnitude[index] = UInt8(value & 0xFF)
        carry = value >> 8
      }
      if carry > 0 { magnitude.insert(UInt8(carry), at: 0) }
    }
    if magnitude[0] >= 0x80 { magnitude.insert(0, at: 0) }
    if digits.first == "-" {
      var carry = true
      for index in magnitude.indices.reversed() {
        magnitude[index] = ~magnitude[index]
        if carry { (magnitude[index], carry) = magnitude[index].addingReportingOverflow(1) }
      }
    }
    bytes += [0xC6, 0xD9]
    integer(Int64(magnitude.count))
    bytes += magnitude
  }

  /// Writes a string by its UTF-16 units, as Java does; a long one in chunks.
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
    // A chunk may end within a character; real ones have about 65,536 bytes.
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

  /// Writes a reference to a cached name, or else adds the name to the cache and returns `false`.
  private mutating func reference(_ name: String) -> Bool {
    guard let index = cache.firstIndex(of: name) else {
      cache.append(name)
      bytes.append(0xCD)
      return false
    }
    if index < 32 {
      bytes.append(0x80 + UInt8(index))
    } else {
      bytes.append(0xCC)
      integer(Int64(index))
    }
    return true
  }
}
