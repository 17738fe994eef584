/// Converts the blocks of a text file to UTF-8 without a byte-order mark.
struct TextDecoder {
  private enum Encoding {
    case utf8, utf16LittleEndian, utf16BigEndian
  }

  /// The byte that ends a line: LF, or CR if the first block has a CR and no LF.
  let lineEnding: UInt8
  private let encoding: Encoding
  /// The length of the byte-order mark, until it has been skipped.
  private var markByteCount: Int
  /// The bytes of a UTF-16 character that continues in the next block.
  private var pending: [UInt8] = []

  /// Detects the encoding from the first block of a file.
  ///
  /// PowerShell's `>` writes UTF-16 with a byte-order mark. Without a mark, UTF-16 is recognised by
  /// the zero byte of its first character, which is ASCII in all formats that are read here.
  init(detectingIn block: [UInt8]) {
    switch (block.first, block.dropFirst().first) {
    case (0xEF, 0xBB) where block.dropFirst(2).first == 0xBF: (encoding, markByteCount) = (.utf8, 3)
    case (0xFF, 0xFE): (encoding, markByteCount) = (.utf16LittleEndian, 2)
    case (0xFE, 0xFF): (encoding, markByteCount) = (.utf16BigEndian, 2)
    case (0, .some): (encoding, markByteCount) = (.utf16BigEndian, 0)
    case (.some, 0): (encoding, markByteCount) = (.utf16LittleEndian, 0)
    default: (encoding, markByteCount) = (.utf8, 0)
    }
    lineEnding = !block.contains(0x0A) && block.dropLast(2).contains(0x0D) ? 0x0D : 0x0A
  }

  /// Names the format of a file whose first block shows that it cannot be decoded.
  static func unsupportedFormat(of block: [UInt8]) -> String? {
    let signatures: [(prefix: [UInt8], format: String)] = [
      ([0xFF, 0xFE, 0, 0], "UTF-32"), ([0, 0, 0xFE, 0xFF], "UTF-32"),
      ([0x1F, 0x8B], "compressed with gzip"), ([0x50, 0x4B, 3, 4], "a zip archive"),
      ([0x28, 0xB5, 0x2F, 0xFD], "compressed with zstd"),
      ([0xFD, 0x37, 0x7A, 0x58, 0x5A], "compressed with xz"),
      (Array("version https://git-lfs".utf8), "a Git LFS pointer"),
    ]
    if let signature = signatures.first(where: { block.starts(with: $0.prefix) }) {
      return signature.format
    }
    return block.prefix(4).count { $0 == 0 } > 2 ? "binary data" : nil
  }

  /// Appends the text of the next block.
  ///
  /// An unpaired surrogate becomes U+FFFD.
  mutating func decode(_ block: [UInt8], into text: inout [UInt8]) {
    let bytes: ArraySlice<UInt8> = block.dropFirst(markByteCount)
    markByteCount = 0
    guard encoding != .utf8 else { return text.append(contentsOf: bytes) }
    pending += bytes
    var units: [UInt16] = stride(from: 0, to: pending.count - 1, by: 2).map { index in
      let unit: UInt16 = UInt16(pending[index]) << 8 | UInt16(pending[index + 1])
      return encoding == .utf16BigEndian ? unit : unit.byteSwapped
    }
    if let last: UInt16 = units.last, UTF16.isLeadSurrogate(last) { units.removeLast() }
    pending.removeFirst(2 * units.count)
    text += String(decoding: units, as: UTF16.self).utf8
  }
}
