import Foundation
import MKPlatform
import TestSupport
import Testing

@Suite struct TextFileTests {
  private let folder: TemporaryFolder

  init() throws { folder = try TemporaryFolder() }

  private func write(_ bytes: [UInt8]) throws -> String {
    try Data(bytes).write(to: URL(fileURLWithPath: folder.path + "/text"))
    return folder.path + "/text"
  }

  private func lines(_ file: TextFile) throws -> [[UInt8]] {
    var lines: [[UInt8]] = []
    while let line = try file.nextLine() { lines.append(Array(line)) }
    return lines
  }

  /// The long line has a surrogate pair across the first block boundary in UTF-16, with and without a mark.
  @Test(arguments: ["\n", "\r\n", "\r"]) func everyEncodingGivesTheSameLines(newline: String) throws
  {
    let texts = ["{é}", "", "a\u{2028}b", String(repeating: "😀", count: 66_000), "last"]
    let text = texts.joined(separator: newline)
    let little = text.utf16.flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] }
    let big = text.utf16.flatMap { [UInt8($0 >> 8), UInt8($0 & 0xFF)] }
    let utf8 = Array(text.utf8)
    for bytes in [
      utf8, [0xEF, 0xBB, 0xBF] + utf8, little, [0xFF, 0xFE] + little, big, [0xFE, 0xFF] + big,
    ] {
      let file = try TextFile(write(bytes))
      let isSame = try lines(file) == texts.map { Array($0.utf8) }
      #expect(isSame && file.lineNumber == 5 && !file.isLineTerminated)
    }
  }

  @Test func aPipeCanBeReadTwice() throws {
    let pipe = Pipe()
    try pipe.fileHandleForWriting.write(contentsOf: Data("one\r\n \ntwo\n".utf8))
    let file = try TextFile(
      "/dev/fd/\(pipe.fileHandleForReading.fileDescriptor)", isRewindable: true)
    try pipe.fileHandleForWriting.close()
    #expect(try lines(file).count == 3)
    file.rewind()
    _ = try file.nextNonblankLine()
    #expect(
      try file.nextNonblankLine().map(Array.init) == Array("two".utf8) && file.lineNumber == 3)
  }

  @Test func aRefusalNamesItsReason() throws {
    func reason(_ path: String) -> String? {
      #expect(throws: TextFileError.self) { try TextFile.contents(of: path, byteCountMax: 8) }?
        .reason
    }
    #expect(reason(folder.path) == "is a directory")
    #expect(reason(folder.path + "/none") == "cannot be read: No such file or directory")
    #expect(reason("/dev/urandom") == "is larger than the limit of 8 bytes")
    let files: [([UInt8], String)] = [
      (Array("123456789".utf8), "is larger than"), ([0, 0, 0, 0], "is binary data"),
      ([0x1F, 0x8B, 8], "is compressed with gzip"), ([0xFF, 0xFE, 0, 0], "is UTF-32"),
    ]
    for (bytes, start) in files { #expect(try reason(write(bytes))?.hasPrefix(start) == true) }
  }
}
