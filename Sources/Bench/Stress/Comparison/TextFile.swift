import Foundation

/// A file of text as UTF-8, whatever program has written it.
enum TextFile {
  /// The file's bytes in UTF-8, without a byte-order mark; `nil` if it cannot be read.
  static func read(_ path: String) -> [UInt8]? {
    FileManager.default.contents(atPath: path).map { utf8([UInt8]($0)) }
  }

  /// PowerShell's `>` writes UTF-16 after a byte-order mark (The Unicode Standard, 23.8).
  ///
  /// JSON begins with an ASCII character, so that UTF-16 is known by a zero also without the mark.
  static func utf8(_ bytes: [UInt8]) -> [UInt8] {
    switch (bytes.first, bytes.dropFirst().first) {
    case (0xEF, 0xBB) where bytes.dropFirst(2).first == 0xBF: return Array(bytes.dropFirst(3))
    case (0xFF, 0xFE): return utf8(ofUTF16: bytes.dropFirst(2), isBigEndian: false)
    case (0xFE, 0xFF): return utf8(ofUTF16: bytes.dropFirst(2), isBigEndian: true)
    case (0, .some): return utf8(ofUTF16: bytes[...], isBigEndian: true)
    case (.some, 0): return utf8(ofUTF16: bytes[...], isBigEndian: false)
    default: return bytes
    }
  }

  private static func utf8(ofUTF16 bytes: ArraySlice<UInt8>, isBigEndian: Bool) -> [UInt8] {
    let units = stride(from: bytes.startIndex, to: bytes.endIndex - 1, by: 2).map { index in
      let (first, second) = (UInt16(bytes[index]), UInt16(bytes[index + 1]))
      return isBigEndian ? first << 8 | second : second << 8 | first
    }
    return Array(String(decoding: units, as: UTF16.self).utf8)
  }
}
