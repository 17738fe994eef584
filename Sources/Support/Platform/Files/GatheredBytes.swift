import MKLibc

/// A list of byte ranges that are written with vectored I/O, without copying.
package struct GatheredBytes {
  private var pieces: [PinnedBytes] = []
  /// The number of completely written pieces, and of written bytes of the next one.
  private var written = (pieceCount: 0, byteCount: 0)

  /// The maximum number of pieces in one call: IOV_MAX of limits.h(0p), on Linux and on Darwin.
  private static let pieceCountMax = 1024

  package init() {}

  package var isEmpty: Bool { written.pieceCount == pieces.count }

  /// Appends a range of bytes.
  package mutating func append(_ bytes: PinnedBytes) {
    if bytes.byteCount > 0 { pieces.append(bytes) }
  }

  /// A contiguous copy of all pieces.
  package var joined: [UInt8] {
    var whole: [UInt8] = []
    whole.reserveCapacity(pieces.reduce(0) { $0 + $1.byteCount })
    for piece in pieces {
      // SAFETY: the buffer is the span's, and is used only within the closure.
      unsafe piece.bytes.withUnsafeBytes { unsafe whole.append(contentsOf: $0) }
    }
    return whole
  }

  /// Writes as many of the remaining bytes as one call of writev(2) accepts.
  ///
  /// - Throws: `SystemError` for any failure, including EINTR and EAGAIN.
  package mutating func writeSome(to descriptor: Int32) throws(SystemError) {
    // SAFETY: what the entries point to lives as long as the pieces, and is only read.
    let entries = unsafe pieces[written.pieceCount...].prefix(Self.pieceCountMax).enumerated().map {
      index, piece in
      let rest = piece.bytes.extracting(droppingFirst: index == 0 ? written.byteCount : 0)
      return unsafe rest.withUnsafeBytes { buffer in
        unsafe iovec(
          iov_base: UnsafeMutableRawPointer(mutating: buffer.baseAddress), iov_len: buffer.count)
      }
    }
    // SAFETY: the array lives through the call.
    let count = unsafe writev(descriptor, entries, Int32(entries.count))
    guard count >= 0 else { throw SystemError(call: "writev", number: errno) }
    written.byteCount += count
    while !isEmpty, written.byteCount >= pieces[written.pieceCount].byteCount {
      written.byteCount -= pieces[written.pieceCount].byteCount
      written.pieceCount += 1
    }
  }
}
