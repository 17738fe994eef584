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

  /// Returns a JSON document in UTF-8 and without a byte-order mark, whichever Unicode encoding it has.
  ///
  /// - Throws: `DecodingError.dataCorrupted` if the bytes are not valid in the encoding that they begin with.
  func transcodedToUTF8() throws -> [UInt8] {
    // SAFETY: the pointer is used only within the closure, while the span keeps the bytes alive.
    let bytes: [UInt8] = unsafe self.bytes.withUnsafeBytes { unsafe Array($0) }
    // SAFETY: `bytes` is unsafe only for types with padding; UInt8 has none.
    guard let (encoding, markByteCount) = TextEncoding.detect(in: unsafe bytes.span.bytes) else {
      return bytes
    }
    let text: ArraySlice<UInt8> = bytes.dropFirst(markByteCount)
    return switch encoding {
    case .utf8WithByteOrderMark: Array(text)
    case .utf16BigEndian: try text.transcoded(from: UTF16.self, isBigEndian: true)
    case .utf16LittleEndian: try text.transcoded(from: UTF16.self, isBigEndian: false)
    case .utf32BigEndian: try text.transcoded(from: UTF32.self, isBigEndian: true)
    case .utf32LittleEndian: try text.transcoded(from: UTF32.self, isBigEndian: false)
    }
  }
}

extension ArraySlice<UInt8> {
  fileprivate func transcoded<Encoding: Unicode.Encoding>(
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
