import Platform

/// Reads a file line by line.
struct LineReader {
  private var window: FileWindow
  /// Where the search for the end of the line goes on.
  private var searched = 0

  init(_ file: StoreFile) {
    window = FileWindow(file)
  }

  /// The next line without its end; `nil` at the end of the file.
  ///
  /// A line ends at a line feed alone: other separators stand unescaped in strings.
  mutating func next() -> ArraySlice<UInt8>? {
    while true {
      let bytes = window.bytes
      if let end = bytes.dropFirst(searched).firstIndex(of: 0x0A) {
        searched = 0
        window.drop(end + 1 - bytes.startIndex)
        return bytes[..<end]
      }
      searched = bytes.count
      if !window.grow() {
        searched = 0
        window.drop(bytes.count)
        return bytes.isEmpty ? nil : bytes
      }
    }
  }
}
