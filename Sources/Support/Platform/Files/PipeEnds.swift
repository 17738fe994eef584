import MKLibc

/// Both ends of a pipe, which children do not inherit; the caller closes them.
package struct PipeEnds: Sendable {
  package let readEnd: Int32
  package let writeEnd: Int32

  /// Creates a pipe, or throws if the process has run out of descriptors.
  package init() throws(SystemError) {
    var ends: [Int32] = [0, 0]
    // SAFETY: the array has room for the two numbers that are stored.
    guard unsafe pipe(&ends) == 0 else { throw SystemError(call: "pipe", number: errno) }
    for end in ends { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
    readEnd = ends[0]
    writeEnd = ends[1]
  }

  package func close() {
    MKLibc.close(readEnd)
    MKLibc.close(writeEnd)
  }
}
