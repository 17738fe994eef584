import MKPlatform
import Synchronization

/// Tunes the C library's heap, which grows with the data that a node stores.
///
/// The kernel commits each page on first touch, at the cost of a page fault. Huge pages of 2 MiB instead of 4
/// KiB make these faults 512 times less frequent.
package enum Heap {
  /// The end of the heap when it was last checked.
  private static let end = Atomic<UInt>(0)

  /// The minimum growth of the heap; only pages that are touched use memory.
  private static let stepByteCount: Int32 = 32 << 20

  /// Makes all threads allocate from the main thread's arena; call it before the first thread is started.
  ///
  /// Any other arena reserves 64 MiB of address space, and grows by one page, and one system call, at a time.
  package static func useSingleArena() {
    System.setHeap(.countMax, to: 1)
  }

  /// Makes the heap grow in steps that are large enough for huge pages.
  ///
  /// An address-space limit counts the unused part of a step, so the steps stay small under a low limit.
  static func growInLargeSteps() {
    let share: Int = (MemoryLimit.addressSpaceByteCount ?? .max) / 128
    System.setHeap(.step, to: min(stepByteCount, Int32(clamping: share)))
    end.store(System.heapEnd, ordering: .relaxed)
  }

  /// Requests huge pages for the heap's growth since the last call (madvise(2), MADV_HUGEPAGE).
  ///
  /// It is called between blocks of input, and makes no system call unless the heap has changed.
  static func requestHugePages() {
    let (end, oldEnd) = (System.heapEnd, end.load(ordering: .relaxed))
    guard end != oldEnd else { return }
    self.end.store(end, ordering: .relaxed)
    System.requestHugePages(from: oldEnd, to: end)
  }
}
