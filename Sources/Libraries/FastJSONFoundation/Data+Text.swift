import FastJSON

#if canImport(FoundationEssentials)
  import FoundationEssentials
#else
  import Foundation
#endif

extension Data {
  init(copying bytes: RawSpan) {
    // SAFETY: the pointer is used only within the closure, while the span keeps the bytes alive.
    self = unsafe bytes.withUnsafeBytes { buffer in
      unsafe buffer.baseAddress.map { unsafe Data(bytes: $0, count: buffer.count) } ?? Data()
    }
  }

  /// Decodes Base64 without a copy of the text.
  init?(base64Encoded text: RawSpan) {
    // SAFETY: the pointer is only read, and the `Data` that holds it ends within the closure.
    let decoded: Data? = unsafe text.withUnsafeBytes { buffer in
      guard let start = unsafe UnsafeMutableRawPointer(mutating: buffer.baseAddress) else {
        return Data()
      }
      return unsafe Data(
        base64Encoded: Data(bytesNoCopy: start, count: buffer.count, deallocator: .none))
    }
    guard let decoded else { return nil }
    self = decoded
  }

  /// Calls `body` with a JSON document in UTF-8 and without a byte-order mark, whichever Unicode
  /// encoding it has.
  ///
  /// - Throws: `DecodingError.dataCorrupted` if the bytes are not valid in the encoding that they begin with.
  func withUTF8<Result>(_ body: (RawSpan) throws -> Result) throws -> Result {
    guard let (encoding, markByteCount) = TextEncoding.detect(in: bytes) else {
      return try body(bytes)
    }
    let text: [UInt8] = try Array(self).dropFirst(markByteCount).transcoded(from: encoding)
    // SAFETY: `bytes` is unsafe only for types with padding; UInt8 has none.
    return try body(unsafe text.span.bytes)
  }
}

extension [UInt8] {
  /// Copies a document, with a space for each comma between a value and a closing bracket.
  ///
  /// Foundation accepts these commas. Returns nil if there is none.
  init?(removingTrailingCommasFrom text: RawSpan) {
    // SAFETY: the pointer is used only within the closure, while the span keeps the bytes alive.
    self = unsafe text.withUnsafeBytes { unsafe Array($0) }
    var isChanged: Bool = false
    // The last byte that is not whitespace, and its position if it is a comma after a value.
    var (previous, comma): (UInt8, Int?) = (0, nil)
    var position: Int = 0
    while position < count {
      let byte: UInt8 = self[position]
      if byte == UInt8(ascii: "\"") {
        repeat {
          position += self[position] == UInt8(ascii: "\\") ? 2 : 1
        } while position < count && self[position] != UInt8(ascii: "\"")
      } else if byte == UInt8(ascii: "]") || byte == UInt8(ascii: "}"), let comma {
        (self[comma], isChanged) = (UInt8(ascii: " "), true)
      }
      if byte > UInt8(ascii: " ") {
        let isFirst: Bool = previous == UInt8(ascii: "[") || previous == UInt8(ascii: "{")
        (previous, comma) = (byte, byte == UInt8(ascii: ",") && !isFirst ? position : nil)
      }
      position += 1
    }
    guard isChanged else { return nil }
  }
}

extension ArraySlice<UInt8> {
  fileprivate func transcoded(from encoding: TextEncoding) throws -> [UInt8] {
    switch encoding {
    case .utf8WithByteOrderMark: Array(self)
    case .utf16BigEndian: try transcoded(from: UTF16.self, isBigEndian: true)
    case .utf16LittleEndian: try transcoded(from: UTF16.self, isBigEndian: false)
    case .utf32BigEndian: try transcoded(from: UTF32.self, isBigEndian: true)
    case .utf32LittleEndian: try transcoded(from: UTF32.self, isBigEndian: false)
    }
  }

  private func transcoded<Encoding: Unicode.Encoding>(
    from encoding: Encoding.Type, isBigEndian: Bool
  ) throws -> [UInt8] {
    let width: Int = Encoding.CodeUnit.bitWidth / 8
    var units: [Encoding.CodeUnit] = []
    units.reserveCapacity(count / width)
    for start in stride(from: startIndex, through: endIndex - width, by: width) {
      var unit: Encoding.CodeUnit = 0
      for position in start..<start + width { unit = unit << 8 | Encoding.CodeUnit(self[position]) }
      units.append(isBigEndian ? unit : unit.byteSwapped)
    }
    var utf8: [UInt8] = []
    utf8.reserveCapacity(units.count)
    let isInvalid: Bool = transcode(
      units.makeIterator(), from: encoding, to: UTF8.self, stoppingOnError: true
    ) { utf8.append($0) }
    guard !isInvalid, count.isMultiple(of: width) else {
      throw DecodingError.dataCorrupted(
        DecodingError.Context(
          codingPath: [],
          debugDescription: "the text begins as UTF-\(8 * width) but is not valid in that encoding")
      )
    }
    return utf8
  }
}
