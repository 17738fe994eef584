import Foundation
import TestSupport
import Testing

/// The node advises the kernel to use huge pages for its growing heap.
///
/// Method: the real binary and its memory map. The flag `hg` marks a region for which huge pages
/// were requested (proc(5), `VmFlags` of smaps).
@Suite(.waiting) struct HeapGrowthTests {
  /// Returns the size in KiB of the heap regions that have that flag.
  private static func flaggedSize(of process: pid_t) throws -> Int {
    // The file reports no size, so it must be read to its end.
    let file = try #require(FileHandle(forReadingAtPath: "/proc/\(process)/smaps"))
    let map = String(decoding: try #require(try file.readToEnd()), as: UTF8.self)
    var (isHeap, size, flagged) = (false, 0, 0)
    for line in map.split(separator: "\n") {
      let words = line.split(separator: " ")
      if words.first?.contains("-") == true { isHeap = words.last == "[heap]" }
      if words.first == "Size:" { size = Int(words[1]) ?? 0 }
      if words.first == "VmFlags:", isHeap, words.contains("hg") { flagged += size }
    }
    return flagged
  }

  @Test(.enabled(if: FileManager.default.fileExists(atPath: "/sys/kernel/mm/transparent_hugepage")))
  func heapGrowthRequestsHugePages() throws {
    let node = try NodeProcess().initialized()
    // Each record is below malloc's threshold for a separate mapping.
    for offset in 0..<500 { try node.expect([.send(letters(100_000), at: offset)]) }
    let flagged = try Self.flaggedSize(of: node.id)
    #expect(flagged > 40_000)
  }
}
