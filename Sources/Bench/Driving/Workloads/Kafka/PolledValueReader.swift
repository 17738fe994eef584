import FastJSON
import MKChecking
import MKNodeServices
import MKPlatform

/// Maps a polled payload back to its value number.
///
/// The reader extracts the number, renders the payload of that number, and compares the two byte by byte. A
/// node that re-serialises JSON may change member order, escapes and whitespace; such a payload is compared
/// semantically (`CanonicalJSON`). These results are cached, because a node writes a value the same way each
/// time.
struct PolledValueReader: ~Copyable {
  private let shape: PayloadShape
  private let byteCount: Int
  private var rendering = ByteBuffer(capacity: 256)
  private var spellings: [[UInt8]: ValueNumber] = [:]
  private static let spellingCountMax = 4096

  init(_ options: KafkaOptions) {
    shape = options.payload
    byteCount = options.payloadByteCount
  }

  /// The value number of a payload, whether or not it was sent; `nil` if the generator cannot produce it.
  mutating func value(of payload: RawSpan) -> ValueNumber? {
    if shape == .integer { return number(in: payload) }
    if let value = leadingNumber(of: payload), equalsRendering(of: value, payload) { return value }
    let bytes = payload.copy
    if let value = spellings[bytes] { return value }
    guard let value = valueByMeaning(of: payload) else { return nil }
    if spellings.count < Self.spellingCountMax { spellings[bytes] = value }
    return value
  }

  /// The value number of an integer payload; `nil` if the generator cannot produce it.
  func value(of integer: Int64) -> ValueNumber? {
    let isGenerated =
      shape == .integer || shape == .mixed && shape.resolved(for: Int(integer)) == .integer
    return isGenerated && integer > 0 && integer < 1_000_000_000
      ? ValueNumber(truncatingIfNeeded: integer) : nil
  }

  /// Parses the number at the start of an integer, after the quote of a string, or after `{"n":` in an
  /// object.
  private func leadingNumber(of payload: RawSpan) -> ValueNumber? {
    guard payload.byteCount > 0 else { return nil }
    let start =
      switch payload.byte(at: 0) {
      case UInt8(ascii: "\""): 1
      case UInt8(ascii: "{"): 5
      default: 0
      }
    guard start < payload.byteCount else { return nil }
    var end = start
    while end < payload.byteCount, 0x30...0x39 ~= payload.byte(at: end) { end += 1 }
    return number(in: payload.extracting(start..<end))
  }

  private func number(in digits: RawSpan) -> ValueNumber? {
    canonicalNumber(digits).flatMap { 1..<1_000_000_000 ~= $0 ? ValueNumber($0) : nil }
  }

  private mutating func equalsRendering(
    of value: ValueNumber, _ payload: RawSpan
  ) -> Bool {
    rendering.removeAll()
    shape.append(value: Int(value), byteCount: byteCount, to: &rendering)
    return rendering.bytes.isEqual(to: payload)
  }

  private mutating func valueByMeaning(of payload: RawSpan) -> ValueNumber? {
    guard let polled = CanonicalJSON.spelling(of: payload),
      let value = numberByMeaning(of: payload)
    else { return nil }
    rendering.removeAll()
    shape.append(value: Int(value), byteCount: byteCount, to: &rendering)
    return CanonicalJSON.spelling(of: rendering.bytes) == polled ? value : nil
  }

  /// The number in front of a string, or the one called `n` in an object.
  private func numberByMeaning(of payload: RawSpan) -> ValueNumber? {
    guard let document: JSONDocument = try? JSONDocument(payload) else { return nil }
    if let text: String = try? document.root.string() {
      return number(in: Array(text.utf8.prefix { 0x30...0x39 ~= $0 }).bytes)
    }
    let members: [(name: String, slice: JSONSlice)] =
      (try? document.root.map { ($0, $1.slice) }) ?? []
    guard let last: JSONSlice = members.last(where: { $0.name == "n" })?.slice else { return nil }
    return number(in: payload.extracting(last))
  }
}

extension KafkaOptions {
  /// The value number of a payload; `nil` if these options do not generate it.
  package func value(of payload: [UInt8]) -> ValueNumber? {
    var reader: PolledValueReader = PolledValueReader(self)
    return reader.value(of: payload.bytes)
  }
}
