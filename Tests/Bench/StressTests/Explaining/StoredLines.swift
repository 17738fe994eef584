import MKChecking

/// Recorded lines, whose positions are their indices.
struct StoredLines: RecordedLines {
  var lines: [String] = []

  func line(at position: Int64) -> [UInt8]? {
    lines.indices.contains(Int(position)) ? Array(lines[Int(position)].utf8) : nil
  }
}
