import MKLibc

/// Queries on a file descriptor, and reads and writes.
@usableFromInline
package enum Descriptor {
  package static func isSocket(_ descriptor: Int32) -> Bool { kind(of: descriptor) == S_IFSOCK }

  package static func isPipe(_ descriptor: Int32) -> Bool { kind(of: descriptor) == S_IFIFO }

  package static func isCharacterDevice(_ descriptor: Int32) -> Bool {
    kind(of: descriptor) == S_IFCHR
  }

  private static func kind(of descriptor: Int32) -> mode_t? {
    var status = stat()
    // SAFETY: `status` lives through the call.
    return unsafe fstat(descriptor, &status) == 0 ? status.st_mode & S_IFMT : nil
  }

  /// The default capacity of a pipe (pipe(7)).
  @inlinable package static var defaultPipeByteCount: Int { 64 << 10 }
  /// The largest capacity without privileges (`/proc/sys/fs/pipe-max-size`, proc(5)).
  package static var pipeByteCountMax: Int { 1 << 20 }

  /// Waits until `descriptor` is ready for `events` or closed, a signal arrives, or `timeout`
  /// milliseconds have passed (-1 waits indefinitely).
  ///
  /// - Returns: whether the descriptor is ready or closed.
  @discardableResult
  package static func wait(_ descriptor: Int32, for events: Int32, timeout: Int32) -> Bool {
    var entry = pollfd(fd: descriptor, events: Int16(events), revents: 0)
    // SAFETY: one entry, which lives through the call.
    return unsafe poll(&entry, 1, timeout) > 0
  }

  /// Writes as many bytes as one call of write(2) accepts.
  ///
  /// - Returns: the number of bytes written.
  /// - Throws: `SystemError` for any failure, including EINTR and EAGAIN.
  package static func writeSome(_ bytes: RawSpan, to descriptor: Int32) throws(SystemError) -> Int {
    // SAFETY: the buffer is the span's, which is alive.
    let count = unsafe bytes.withUnsafeBytes { buffer in
      unsafe write(descriptor, buffer.baseAddress, buffer.count)
    }
    guard count >= 0 else { throw SystemError(call: "write", number: errno) }
    return count
  }

  /// Reads the available bytes into the front of an array: read(2).
  ///
  /// - Returns: how many were read; 0 at the end of the stream.
  /// - Throws: `SystemError` for any failure, including EINTR and EAGAIN.
  package static func readSome(
    from descriptor: Int32, into bytes: inout [UInt8]
  ) throws(SystemError) -> Int {
    // SAFETY: the buffer is the array's, which is held exclusively.
    let count = unsafe bytes.withUnsafeMutableBytes { buffer in
      unsafe read(descriptor, buffer.baseAddress, buffer.count)
    }
    guard count >= 0 else { throw SystemError(call: "read", number: errno) }
    return count
  }

  /// Fills a range of an array with a file's bytes from `position` on: pread(2).
  ///
  /// - Returns: how many were read; fewer than the range holds only at the end of the file.
  package static func fill(
    _ range: Range<Int>, of buffer: inout [UInt8], from descriptor: Int32, at position: Int
  ) throws(SystemError) -> Int {
    precondition(range.lowerBound >= 0 && range.upperBound <= buffer.count, "outside of the buffer")
    var filled = 0
    while filled < range.count {
      let rest = range.dropFirst(filled)
      // SAFETY: `rest` lies within the array, by the precondition.
      let count = unsafe buffer.withUnsafeMutableBytes { bytes in
        let start = unsafe bytes.baseAddress?.advanced(by: rest.lowerBound)
        return unsafe pread(descriptor, start, rest.count, off_t(position + filled))
      }
      if count == 0 { break }
      if count > 0 {
        filled += count
      } else if errno != EINTR {
        throw SystemError(call: "pread", number: errno)
      }
    }
    return filled
  }

  /// Returns up to `count` bytes of a file from `position` on, or none if it cannot be read.
  package static func bytes(_ count: Int, from descriptor: Int32, at position: Int) -> [UInt8] {
    var bytes = [UInt8](repeating: 0, count: count)
    let filled = try? fill(0..<count, of: &bytes, from: descriptor, at: position)
    bytes.removeLast(count - (filled ?? 0))
    return bytes
  }
}
