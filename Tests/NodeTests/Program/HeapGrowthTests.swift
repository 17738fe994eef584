import Foundation
import TestSupport
import Testing

/// What a node's heap grows by is offered to the system as large pages.
///
/// Method: the real binary, and the system's account of its memory. `hg` among the flags of a stretch says
/// that large pages are wished for there (proc(5), `VmFlags` of smaps).
@Suite(.waiting) struct HeapGrowthTests {
  /// How many KiB of a process's heap are marked so.
  private static func markedSize(of process: pid_t) throws -> Int {
    // The system tells it a page at a time, which is all that a file without a size is taken to hold.
    let file = try #require(FileHandle(forReadingAtPath: "/proc/\(process)/smaps"))
    let map = String(decoding: try #require(try file.readToEnd()), as: UTF8.self)
    var (isHeap, size, marked) = (false, 0, 0)
    for line in map.split(separator: "\n") {
      let words = line.split(separator: " ")
      if words.first?.contains("-") == true { isHeap = words.last == "[heap]" }
      if words.first == "Size:" { size = Int(words[1]) ?? 0 }
      if words.first == "VmFlags:", isHeap, words.contains("hg") { marked += size }
    }
    return marked
  }

  @Test(.enabled(if: FileManager.default.fileExists(atPath: "/sys/kernel/mm/transparent_hugepage")))
  func growthIsOfferedAsLargePages() throws {
    let node = try NodeProcess().initialized()
    // Each too small for the C library to ask the system for its memory alone.
    for offset in 0..<500 { try node.expect([.send(letters(100_000), at: offset)]) }
    let marked = try Self.markedSize(of: node.id)
    #expect(marked > 40_000)
  }
}
