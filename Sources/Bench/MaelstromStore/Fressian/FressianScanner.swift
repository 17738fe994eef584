import FastJSON
import MKPlatform

// Fressian is Clojure's binary data format: each value is a type code followed by its payload. Maelstrom's
// network journal has the values of JSON, plus keywords and two kinds of records. A name is written in full
// once and added to a cache; later occurrences are one- or two-byte references to the cache.
//
//     EF DC "ev" 04  00  7E 03 50 BC 28 20 DF  CD CA F7 CD DE "send"      event 0, its time, :send
//     EF DD "msg" 04  00  CD DC "c0"  CD DC "n0"                          message 0 from c0 to n0
//     C0 ED  CD CA F7 CD DE "type"  CD DE "init"  …  FD                   {:type "init", …}
//
// Source: https://github.com/Datomic/fressian/wiki, `org.fressian.impl.Codes`

/// The definitions in a journal file to which its later events refer.
struct FressianCaches {
  /// The names in all files of the journal.
  let table: NameTable
  /// The names by cache index; `nil` while a name is being read.
  var names: [NameNumber?] = []
  /// The kinds of records by cache index.
  var records: [FressianRecord] = []
}

/// A kind of record in a journal.
enum FressianRecord: Sendable {
  /// The sending or receipt of a message: id, time, type, message.
  case event
  /// A message: id, source, destination, body.
  case message
}

/// Reads the values of a journal one after another.
///
/// When an event is read a second time, the caches are complete, and `addsNames` is false.
struct FressianScanner: ~Copyable, ~Escapable {
  private let bytes: RawSpan
  private(set) var position = 0
  private let addsNames: Bool
  /// How many names enclose the current position.
  private var nameDepth: Int = 0

  @_lifetime(copy bytes)
  init(_ bytes: RawSpan, addsNames: Bool) {
    self.bytes = bytes
    self.addsNames = addsNames
  }

  // MARK: Primitives

  private mutating func byte() throws(DataError) -> UInt8 {
    guard position < bytes.byteCount else { throw .ended }
    position += 1
    return bytes.byte(at: position - 1)
  }

  private mutating func consume(_ count: Int64) throws(DataError) -> Range<Int> {
    guard count >= 0 else { throw .malformed }
    guard count <= bytes.byteCount - position else { throw .ended }
    position += Int(count)
    return position - Int(count)..<position
  }

  /// Reads a big-endian integer of `byteCount` bytes; `high` holds the upper bits from its code.
  private mutating func integer(_ high: Int64, _ byteCount: Int) throws(DataError) -> Int64 {
    var value = high
    for index in try consume(Int64(byteCount)) { value = value << 8 | Int64(bytes.byte(at: index)) }
    return value
  }

  mutating func integer() throws(DataError) -> Int64 {
    guard let value = try integer(after: byte()) else { throw .malformed }
    return value
  }

  /// Reads an integer, or skips any other value that a node may have written instead.
  mutating func integerOrSkip(_ caches: inout FressianCaches) throws(DataError) -> Int64? {
    let start: Int = position
    if let value: Int64 = try integer(after: byte()) { return value }
    position = start
    try skipValue(&caches)
    return nil
  }

  /// Reads the integer that starts with `code`; `nil` if `code` starts another type.
  private mutating func integer(after code: UInt8) throws(DataError) -> Int64? {
    let code = Int64(code)
    return switch code {
    case 0x00...0x3F: code
    case 0xFF: -1
    case 0x40...0x5F: try integer(code - 0x50, 1)
    case 0x60...0x6F: try integer(code - 0x68, 2)
    case 0x70...0x73: try integer(code - 0x72, 3)
    case 0x74...0x77: try integer(code - 0x76, 4)
    case 0x78...0x7B: try integer(code - 0x7A, 5)
    case 0x7C...0x7F: try integer(code - 0x7E, 6)
    case 0xF8: try integer(0, 8)
    default: nil
    }
  }

  /// Reads the string that starts with `code`, and returns its bytes.
  private mutating func string(after code: UInt8) throws(DataError) -> [UInt8] {
    var text: [UInt8] = []
    try skipString(after: code) { text += $0.copy }
    return SurrogatePairs.joined(text)
  }

  /// Skips the string that starts with `code`, and passes each of its chunks to `body`.
  private mutating func skipString(after code: UInt8, _ body: (RawSpan) -> Void) throws(DataError) {
    var code: UInt8 = code
    // A long string is split into chunks, of which only the last has a different code.
    while code == 0xE2 {
      body(bytes.extracting(try consume(integer())))
      code = try byte()
    }
    guard (0xDA...0xE3).contains(code) else { throw .malformed }
    body(bytes.extracting(try consume(code == 0xE3 ? integer() : Int64(code - 0xDA))))
  }

  // MARK: Names

  /// The deepest nesting of names, keywords and cached values in each other.
  private static let nameDepthMax: Int = 8

  /// Whether a name comes next.
  var isName: Bool {
    guard position < bytes.byteCount else { return false }
    return switch bytes.byte(at: position) {
    case 0x80...0x9F, 0xCA, 0xCC, 0xCD, 0xDA...0xE3: true
    default: false
    }
  }

  /// Reads a string or a keyword that may be cached, such as the name of a client or a member.
  mutating func name(_ caches: inout FressianCaches) throws(DataError) -> NameNumber {
    try name(after: byte(), &caches)
  }

  private mutating func name(
    after code: UInt8, _ caches: inout FressianCaches
  ) throws(DataError) -> NameNumber {
    guard nameDepth < Self.nameDepthMax else { throw .tooDeep }
    nameDepth += 1
    defer { nameDepth -= 1 }
    switch code {
    case 0x80...0x9F: return try cached(Int64(code - 0x80), caches)
    case 0xCC: return try cached(integer(), caches)
    case 0xCD:
      // Reserve the cache slot before reading the name, because a keyword contains a name itself.
      let index = caches.names.count
      if addsNames { caches.names.append(nil) }
      let name = try name(&caches)
      if addsNames { caches.names[index] = name }
      return name
    case 0xCA:
      // A keyword is a namespace or nil, and a name. Maelstrom reads the member "a/b" as `:a/b`.
      let first: UInt8 = try byte()
      if first == 0xF7 { return try name(&caches) }
      let namespace: NameNumber = try name(after: first, &caches)
      let name: NameNumber = try name(&caches)
      let text: [UInt8] = caches.table[namespace] + [UInt8(ascii: "/")] + caches.table[name]
      guard text.count <= DataLimits.cachedValueByteCountMax else { throw .tooLong }
      return caches.table.number(of: text)
    case 0xDA...0xE3: return caches.table.number(of: try string(after: code))
    default:
      // Maelstrom caches whatever a node sends as its `type`.
      position -= 1
      var json: JSONEmitter = JSONEmitter()
      try convertValue(to: &json, &caches)
      return caches.table.number(ofJSON: json.bytes.copy)
    }
  }

  private func cached(_ index: Int64, _ caches: FressianCaches) throws(DataError) -> NameNumber {
    guard index >= 0, index < caches.names.count, let name = caches.names[Int(index)] else {
      throw .malformed
    }
    return name
  }

  // MARK: Records

  /// Enters a record of a kind; its fields come next.
  mutating func beginRecord(
    _ kind: FressianRecord, _ caches: inout FressianCaches
  ) throws(DataError) {
    let code = try byte()
    if code == 0xEF {
      let tag = try string(after: byte())
      let fieldCount = try integer()
      guard fieldCount == 4, tag == Array((kind == .event ? "ev" : "msg").utf8) else {
        throw .malformed
      }
      if addsNames { caches.records.append(kind) }
    } else {
      let index = Int(code) - 0xA0
      guard caches.records.indices.contains(index), caches.records[index] == kind else {
        throw .malformed
      }
    }
  }

  // MARK: Maps

  /// Enters a map; its names and values come next, up to `isAtEnd`.
  ///
  /// - Returns: the total number of names and values; `nil` if an end marker terminates them.
  mutating func beginMap() throws(DataError) -> Int64? {
    guard try byte() == 0xC0 else { throw .malformed }
    return try listCount(after: byte())
  }

  private mutating func listCount(after code: UInt8) throws(DataError) -> Int64? {
    switch code {
    case 0xE4...0xEB: return Int64(code - 0xE4)
    case 0xEC:
      let count = try integer()
      guard count >= 0 else { throw .malformed }
      return count
    case 0xED: return nil
    default: throw .malformed
    }
  }

  /// Whether a list with `count` items left ends here; without a count, consumes the end marker.
  mutating func isAtEnd(_ count: Int64?) throws(DataError) -> Bool {
    if let count { return count <= 0 }
    guard position < bytes.byteCount else { throw .ended }
    guard bytes.byte(at: position) == 0xFD else { return false }
    position += 1
    return true
  }

  // MARK: Any value

  /// An open list or map.
  private struct Container {
    let isMap: Bool
    /// The number of remaining items; `nil` if an end marker terminates them.
    var count: Int64?
    /// Whether a map's next item is a name rather than a value.
    var expectsName: Bool
  }

  /// Reads the next value and writes it as JSON.
  mutating func convertValue(
    to json: inout JSONEmitter, _ caches: inout FressianCaches
  ) throws(DataError) {
    var open: [Container] = []
    repeat {
      guard nameDepth == 0 || json.bytes.byteCount <= DataLimits.cachedValueByteCountMax else {
        throw .tooLong
      }
      if let last = open.last {
        if try isAtEnd(last.count) {
          guard !last.isMap || last.expectsName else { throw .malformed }
          if last.isMap { json.endObject() } else { json.endArray() }
          open.removeLast()
          continue
        }
        if let count = last.count { open[open.count - 1].count = count - 1 }
        if last.isMap {
          open[open.count - 1].expectsName.toggle()
          if last.expectsName {
            let name = try name(&caches)
            json.name(utf8: caches.table[name].bytes)
            continue
          }
        }
      }
      let code = try byte()
      switch code {
      case 0xC0, 0xE4...0xED:
        guard open.count < DataLimits.depthMax else { throw .tooDeep }
        let isMap = code == 0xC0
        let count = try listCount(after: isMap ? byte() : code)
        open.append(Container(isMap: isMap, count: count, expectsName: isMap))
        if isMap { json.beginObject() } else { json.beginArray() }
      default: try convertScalar(code, to: &json, &caches)
      }
    } while !open.isEmpty
  }

  private mutating func convertScalar(
    _ code: UInt8, to json: inout JSONEmitter, _ caches: inout FressianCaches
  ) throws(DataError) {
    switch code {
    case 0xF7: json.null()
    case 0xF5: json.boolean(true)
    case 0xF6: json.boolean(false)
    case 0xFA: json.double(Double(bitPattern: UInt64(bitPattern: try integer(0, 8))))
    case 0xFB: json.double(0)
    case 0xFC: json.double(1)
    case 0xC6:
      let digits = LargeInteger.digits(of: try largeInteger())
      json.raw(digits.bytes)
    case 0x80...0x9F, 0xCC, 0xCD, 0xCA:
      let name = try name(after: code, &caches)
      let text: [UInt8] = caches.table[name]
      if caches.table.isJSON(name) { json.raw(text.bytes) } else { json.string(utf8: text.bytes) }
    default:
      if let integer = try integer(after: code) { return json.integer(integer) }
      let text = try string(after: code)
      json.string(utf8: text.bytes)
    }
  }

  /// Reads the bytes of a big integer, in big-endian two's complement.
  private mutating func largeInteger() throws(DataError) -> [UInt8] {
    let code = try byte()
    let count: Int64
    switch code {
    case 0xD0...0xD7: count = Int64(code - 0xD0)
    case 0xD9: count = try integer()
    default: throw .malformed
    }
    guard count > 0 else { throw .malformed }
    guard count <= DataLimits.integerByteCountMax else { throw .tooLong }
    return bytes.extracting(try consume(count)).copy
  }

  /// Skips the next value, adding the names in it to the cache.
  mutating func skipValue(_ caches: inout FressianCaches) throws(DataError) {
    var open: [Int64?] = []
    repeat {
      if let last = open.last {
        if try isAtEnd(last) {
          open.removeLast()
          continue
        }
        if let count = last { open[open.count - 1] = count - 1 }
      }
      let code = try byte()
      switch code {
      case 0xF5, 0xF6, 0xF7, 0xFB, 0xFC: break
      case 0xFA: _ = try consume(8)
      case 0xC0, 0xE4...0xED:
        guard open.count < DataLimits.depthMax else { throw .tooDeep }
        open.append(try listCount(after: code == 0xC0 ? byte() : code))
      case 0xC6: _ = try largeInteger()
      case 0xDA...0xE3: try skipString(after: code) { _ in }
      case 0x80...0x9F, 0xCC, 0xCD, 0xCA: _ = try name(after: code, &caches)
      default: if try integer(after: code) == nil { throw .malformed }
      }
    } while !open.isEmpty
  }
}
