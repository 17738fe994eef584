import Platform
import Synchronization

/// The memory that the C library gives out, which grows with what a node keeps.
///
/// The system gives it page by page, each at its first touch, which interrupts the node. With pages of 2 MiB
/// in the place of 4 KiB that happens 512 times less often.
enum Heap {
  /// Where the heap ended when that was last asked.
  private static let end = Atomic<UInt>(0)

  /// By how much the heap grows at least; only what is touched takes memory.
  private static let stepByteCount: Int32 = 32 << 20

  /// Has all threads take memory from the first thread's heap.
  ///
  /// Every other heap is extended by one page and one system call at a time.
  static func useOne() {
    System.setHeap(.countMax, to: 1)
  }

  /// Has the heap grow in steps that have room for large pages, from now on.
  ///
  /// An address-space limit counts the unused part of a step, so the steps stay small under a low limit.
  static func growInLargeSteps() {
    let share: Int = (MemoryLimit.addressSpaceByteCount ?? .max) / 128
    System.setHeap(.step, to: min(stepByteCount, Int32(clamping: share)))
    end.store(System.heapEnd, ordering: .relaxed)
  }

  /// Asks for large pages for the heap's growth since the last call (madvise(2), MADV_HUGEPAGE).
  ///
  /// Called between two blocks of input, it costs nothing while the heap stays as it is.
  static func offerGrowth() {
    let (end, oldEnd) = (System.heapEnd, end.load(ordering: .relaxed))
    guard end != oldEnd else { return }
    self.end.store(end, ordering: .relaxed)
    System.requestHugePages(from: oldEnd, to: end)
  }
}
