// Events have unknown lengths, so they are read from a window that moves over the file. If an event
// continues past the window's end, the window grows, and the event is read again from its start.

/// The part of a file that is being read.
struct FileWindow {
  private static let blockByteCount = 1 << 18
  /// The maximum window size, which exceeds any message: Maelstrom accepts strings of 20 million characters.
  private static let byteCountMax = 1 << 28

  private let file: StoreFile
  /// Where the window begins in the file.
  private(set) var offset = 0
  private var block: [UInt8] = []
  private var start = 0

  init(_ file: StoreFile) {
    self.file = file
  }

  /// The bytes in the window.
  var bytes: ArraySlice<UInt8> { block[start...] }

  /// Advances the start of the window by `count` bytes.
  mutating func drop(_ count: Int) {
    start += count
    offset += count
  }

  /// Reads more of the file, so that the window at least doubles.
  ///
  /// - Returns: `false` at the end of the file, or if the window has reached its maximum size.
  mutating func grow() -> Bool {
    let count = block.count - start
    guard count < Self.byteCountMax else { return false }
    let more = file.read(at: offset + count, count: max(Self.blockByteCount, count))
    if more.isEmpty { return false }
    if count == 0 { block = more } else { block = Array(block[start...]) + more }
    start = 0
    return true
  }
}
