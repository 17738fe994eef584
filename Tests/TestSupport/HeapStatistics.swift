import Foundation

/// The C library's heap statistics.
public enum HeapStatistics {
  /// Returns `allocatedByteCount` after the measurement has made its own one-time allocations.
  public static func settledByteCount() throws -> Int {
    for _ in 0..<3 { _ = try allocatedByteCount() }
    return try allocatedByteCount()
  }

  /// Returns the number of bytes in use.
  ///
  /// The XML of `malloc_info(3)` ends with the totals over all arenas: the memory obtained from the
  /// system, and the free part of it.
  public static func allocatedByteCount() throws -> Int {
    // Swift's overlay of the C library lacks this function, so it is looked up by name.
    typealias MallocInfo = @convention(c) (Int32, UnsafeMutablePointer<FILE>) -> Int32
    guard let symbol = dlsym(nil, "malloc_info") else { throw CocoaError(.featureUnsupported) }
    let mallocInfo = unsafeBitCast(symbol, to: MallocInfo.self)

    // The stream writes to a buffer of fixed size, so it does not grow the heap.
    var text = [UInt8](repeating: 0, count: 1 << 16)
    let count = try text.withUnsafeMutableBytes { buffer -> Int in
      guard let stream = fmemopen(buffer.baseAddress, buffer.count, "w") else {
        throw CocoaError(.fileWriteUnknown)
      }
      guard mallocInfo(0, stream) == 0 else { throw CocoaError(.fileWriteUnknown) }
      let count = ftell(stream)
      fclose(stream)
      return count
    }
    let xml = String(decoding: text[..<count], as: UTF8.self)
    func last(_ name: String) throws -> Int {
      let matches = xml.matches(
        of: try Regex<(Substring, Substring)>("<\(name) [^>]*size=\"(\\d+)\""))
      guard let size = matches.last.flatMap({ Int($0.output.1) }) else {
        throw CocoaError(.coderReadCorrupt)
      }
      return size
    }
    // glibc 2.43 has no fast bins.
    let fast = xml.contains("type=\"fast\"") ? try last("total type=\"fast\"") : 0
    return try last("system type=\"current\"") + last("total type=\"mmap\"")
      - fast - last("total type=\"rest\"")
  }
}
