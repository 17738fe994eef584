import Libc
import Platform

/// A growable, reusable buffer of outgoing bytes.
///
/// Lines are appended at the end and written from the start; once all are written, the buffer is empty again.
/// Written bytes are reclaimed when they fill at least half of the buffer, so a reader that always lags costs
/// memory only in proportion to its lag. Once the buffer has reached its working size, a request allocates
/// nothing.
@safe
struct ByteBuffer: ~Copyable {
  private var base: UnsafeMutablePointer<UInt8>
  private var capacity: Int
  /// The number of bytes in the buffer, including written ones that have not been reclaimed.
  private(set) var count = 0
  private var writtenCount = 0

  init(capacity: Int = 1 << 16) {
    // SAFETY: this buffer owns the memory exclusively until `deinit`.
    unsafe base = .allocate(capacity: capacity)
    self.capacity = capacity
  }

  deinit {
    // SAFETY: this is the only owner, and it is being destroyed.
    unsafe base.deallocate()
  }

  /// How many bytes still wait to be written.
  var pendingCount: Int { count - writtenCount }

  /// The contents, including written bytes that have not been reclaimed.
  var bytes: RawSpan {
    @_lifetime(borrow self)
    get {
      // SAFETY: the first `count` bytes are initialised. The span borrows the buffer, so they are neither
      // moved nor modified.
      let span = unsafe RawSpan(_unsafeStart: base, byteCount: count)
      return unsafe _overrideLifetime(span, borrowing: self)
    }
  }

  /// The last `byteCount` bytes that were appended.
  ///
  /// - Precondition: at least that many bytes are pending.
  @_lifetime(borrow self)
  func latest(_ byteCount: Int) -> RawSpan {
    precondition(byteCount >= 0 && byteCount <= pendingCount)
    return bytes.extracting(last: byteCount)
  }

  mutating func append(_ byte: UInt8) {
    reserve(1)
    // SAFETY: `reserve` has made sure that count < capacity.
    unsafe base[count] = byte
    count &+= 1
  }

  mutating func append(_ text: StaticString) {
    let length = text.utf8CodeUnitCount
    reserve(length)
    // SAFETY: there is room for `length` bytes after `count`, and the text has that many. It has a pointer
    // representation, or `utf8Start` would trap.
    unsafe (base + count).update(from: text.utf8Start, count: length)
    count &+= length
  }

  mutating func append(_ source: RawSpan) {
    reserve(source.byteCount)
    // SAFETY: there is room for as many bytes after `count`. The source cannot be this buffer, which
    // is held exclusively.
    unsafe source.withUnsafeBytes { bytes in
      guard let start = bytes.baseAddress else { return }
      unsafe _ = memcpy(base + count, start, bytes.count)
    }
    count &+= source.byteCount
  }

  /// Appends a number in decimal.
  mutating func append(decimal value: Int) {
    reserve(20)
    put(decimal: value)
  }

  /// Appends an object member whose name and value are numbers: `"12":345`, or `,"12":345` unless it is
  /// first.
  ///
  /// A poll of a cluster names hundreds of keys, and this needs only one capacity check for each.
  mutating func appendMember(_ name: Int, _ value: Int, isFirst: Bool) {
    reserve(44)
    if !isFirst { put(UInt8(ascii: ",")) }
    put(UInt8(ascii: "\""))
    put(decimal: name)
    put(UInt8(ascii: "\""))
    put(UInt8(ascii: ":"))
    put(decimal: value)
  }

  /// Appends a byte into reserved space.
  private mutating func put(_ byte: UInt8) {
    // SAFETY: the caller has reserved at least this byte.
    unsafe base[count] = byte
    count &+= 1
  }

  /// Appends a number in decimal into reserved space.
  private mutating func put(decimal value: Int) {
    // SAFETY: any `Int` fits in 20 bytes, 19 digits and a sign, and the caller has reserved that many. All
    // writes stay within them.
    var magnitude = value.magnitude
    if value < 0 { put(UInt8(ascii: "-")) }
    var position = count &+ decimalLength(magnitude)
    count = position
    while magnitude >= 10 {
      position &-= 1
      let quotient = magnitude / 10
      unsafe base[position] = UInt8(truncatingIfNeeded: magnitude &- quotient &* 10) | 0x30
      magnitude = quotient
    }
    unsafe base[position &- 1] = UInt8(truncatingIfNeeded: magnitude) | 0x30
  }

  /// Removes the trailing newline.
  mutating func removeNewline() {
    precondition(latest(1).byte(at: 0) == UInt8(ascii: "\n"))
    count &-= 1
  }

  mutating func removeAll() {
    count = 0
    writtenCount = 0
  }

  /// Writes the pending bytes to a non-blocking descriptor.
  /// - Returns: false if the descriptor has failed, as when its reader has closed it.
  mutating func write(to descriptor: Int32) -> Bool {
    while writtenCount < count {
      do throws(SystemError) {
        let written = try writeSome(to: descriptor)
        writtenCount += written
      } catch {
        if error.number == EINTR { continue }
        return error.number == EAGAIN
      }
    }
    removeAll()
    return true
  }

  private func writeSome(to descriptor: Int32) throws(SystemError) -> Int {
    try Descriptor.writeSome(bytes.extracting(writtenCount..<count), to: descriptor)
  }

  private mutating func reserve(_ additionalCount: Int) {
    if capacity &- count < additionalCount { grow(additionalCount) }
  }

  @inline(never)
  private mutating func grow(_ additionalCount: Int) {
    if writtenCount > 0, writtenCount >= capacity / 2 {
      // SAFETY: writtenCount ≤ count ≤ capacity, and memmove allows the ranges to overlap.
      unsafe _ = memmove(base, base + writtenCount, pendingCount)
      count -= writtenCount
      writtenCount = 0
      if capacity &- count >= additionalCount { return }
    }
    let larger = max(capacity * 2, count + additionalCount)
    // SAFETY: the new allocation has room for the contents of the old one, and replaces it.
    let block = UnsafeMutablePointer<UInt8>.allocate(capacity: larger)
    unsafe block.update(from: base, count: count)
    unsafe base.deallocate()
    unsafe base = block
    capacity = larger
  }
}

/// How many decimal digits a number has.
private func decimalLength(_ value: UInt) -> Int {
  if value < 10 { return 1 }
  if value < 100 { return 2 }
  if value < 1_000 { return 3 }
  if value < 10_000 { return 4 }
  return 4 + decimalLength(value / 10_000)
}
