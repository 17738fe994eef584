/// Reads the files of Linux's /proc; see proc(5).
package enum ProcFile {
  /// Returns the value of a line such as `VmRSS:  1024 kB` in bytes; nil if there is no such file or line.
  package static func byteCount(_ label: String, in path: String) -> Int? {
    guard let bytes: ArraySlice<UInt8> = Paths.firstBytes(4096, of: path),
      let line: ArraySlice<UInt8> = bytes.split(separator: 0x0A).first(where: {
        $0.starts(with: label.utf8)
      })
    else { return nil }
    return Int(String(decoding: line.filter { (0x30...0x39).contains($0) }, as: UTF8.self))
      .map { $0 * 1024 }
  }
}
