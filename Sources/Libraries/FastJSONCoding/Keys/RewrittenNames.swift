import FastJSON

/// Names whose bytes differ from those in the document, stored back to back and numbered from 1.
struct RewrittenNames: ~Copyable {
  private(set) var bytes: UniqueBuffer<UInt8> = UniqueBuffer()
  /// The end of each name in `bytes`.
  private var ends: UniqueBuffer<Int> = UniqueBuffer()

  /// Returns the range of a name in `bytes`.
  @inline(__always)
  func slice(of number: Int) -> JSONSlice {
    JSONSlice(start: number > 1 ? ends[number &- 2] : 0, end: ends[number &- 1])
  }

  /// Adds a name and returns its number.
  mutating func add(_ name: String) -> Int {
    for byte in name.utf8 { bytes.append(byte) }
    ends.append(bytes.count)
    return ends.count
  }

  /// Adds the camel-case form of a name in `text` and returns its number, or nil if `SnakeCase.appendCamel`
  /// refuses it.
  mutating func addCamel(of name: JSONSlice, in text: RawSpan) -> Int? {
    let start: Int = bytes.count
    guard SnakeCase.appendCamel(text.extracting(name), to: &bytes) else {
      bytes.truncate(to: start)
      return nil
    }
    ends.append(bytes.count)
    return ends.count
  }
}
