import FastJSON
import MKLibc
import MKPlatform

/// A reusable queue of outgoing bytes: a `JSONEmitter` for literal text, and the progress of writing it.
///
/// Lines are appended at the end and written from the start; once all are written, the buffer is empty again.
/// Written bytes are reclaimed when they fill at least half of the buffer, so a reader that always lags costs
/// memory only in proportion to its lag.
package struct ByteBuffer: ~Copyable {
  private var emitter: JSONEmitter
  private var writtenCount: Int = 0

  init(capacity: Int = 1 << 16) { emitter = JSONEmitter(capacity: capacity) }

  /// The number of bytes in the buffer, including written ones that have not been reclaimed.
  var count: Int { emitter.count }
  /// How many bytes still wait to be written.
  var pendingCount: Int { count - writtenCount }

  /// The contents, including written bytes that have not been reclaimed.
  var bytes: RawSpan {
    @_lifetime(borrow self)
    get { emitter.bytes }
  }

  /// The last `byteCount` bytes that were appended.
  ///
  /// - Precondition: at least that many bytes are pending.
  @_lifetime(borrow self)
  func latest(_ byteCount: Int) -> RawSpan {
    precondition(byteCount >= 0 && byteCount <= pendingCount)
    return bytes.extracting(last: byteCount)
  }

  mutating func append(_ byte: UInt8) { emitter.literal(byte) }
  mutating func append(_ text: StaticString) { emitter.literal(text) }
  mutating func append(_ source: RawSpan) { emitter.literal(source) }
  mutating func append(decimal value: Int) { emitter.digits(Int64(value)) }

  /// Removes the trailing newline.
  mutating func removeNewline() {
    precondition(latest(1).byte(at: 0) == UInt8(ascii: "\n"))
    emitter.removeLast()
  }

  mutating func removeAll() {
    emitter.removeAll()
    writtenCount = 0
  }

  /// Writes the pending bytes to a non-blocking descriptor.
  ///
  /// - Returns: false if the descriptor has failed, as when its reader has closed it.
  mutating func write(to descriptor: Int32) -> Bool {
    while writtenCount < count {
      do throws(SystemError) {
        let byteCount: Int = try Descriptor.writeSome(latest(pendingCount), to: descriptor)
        writtenCount += byteCount
      } catch {
        if error.number == EINTR { continue }
        if writtenCount >= pendingCount { reclaim() }
        return error.number == EAGAIN
      }
    }
    removeAll()
    return true
  }

  private mutating func reclaim() {
    let pending: [UInt8] = latest(pendingCount).copy
    removeAll()
    append(pending.bytes)
  }
}
