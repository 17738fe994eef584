import MKLibc

/// Memory between two inaccessible guard pages.
///
/// An input is placed directly before the second page or directly after the first. Reading even one
/// byte beyond that end raises SIGSEGV.
final class GuardedMemory {
  private let pages: UnsafeMutableRawPointer
  private let pageByteCount = Int(sysconf(Int32(_SC_PAGESIZE)))
  /// The maximum size of an input, which is a multiple of every page size.
  private let byteCount = 1 << 17

  init() {
    let total = byteCount + 2 * pageByteCount
    let mapped = mmap(nil, total, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0)
    guard let mapped, mapped != MAP_FAILED else { fatalError("mmap failed: errno \(errno)") }
    pages = mapped
    mprotect(pages, pageByteCount, PROT_NONE)
    mprotect(pages + pageByteCount + byteCount, pageByteCount, PROT_NONE)
  }

  deinit {
    munmap(pages, byteCount + 2 * pageByteCount)
  }

  /// Calls `body` with a copy of `text` that ends at the second guard page.
  func withTextAtEnd<Result>(_ text: [UInt8], _ body: (RawSpan) throws -> Result) rethrows -> Result
  {
    try body(copy(text, to: pageByteCount + byteCount - text.count).bytes)
  }

  /// Calls `body` with a copy of `text` that starts right after the first guard page.
  func withTextAtStart<Result>(
    _ text: [UInt8], _ body: (RawSpan) throws -> Result
  ) rethrows -> Result {
    try body(copy(text, to: pageByteCount).bytes)
  }

  private func copy(_ text: [UInt8], to offset: Int) -> UnsafeRawBufferPointer {
    precondition(text.count <= byteCount, "the text is too long")
    let position = UnsafeMutableRawBufferPointer(start: pages + offset, count: text.count)
    position.copyBytes(from: text)
    return UnsafeRawBufferPointer(position)
  }
}
