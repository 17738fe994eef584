import MKLibc

/// Keeps the descriptors 0, 1 and 2 occupied.
///
/// The kernel assigns the lowest free descriptor to the next file that is opened. A journal on
/// descriptor 0 would be read as requests, and one on 1 or 2 would receive output. So `/dev/null`
/// replaces any closed stream.
package enum StandardStreams {
  /// A descriptor of `/dev/null` for `endInput`, or -1 if it cannot be opened.
  private static let emptyInput = openNull(O_RDONLY | O_CLOEXEC)

  /// Opens `/dev/null` for each standard stream that is closed; called first in each program.
  ///
  /// Each is opened in the opposite direction, so that reading and writing still fail with EBADF.
  package static func reserveStandardDescriptors() {
    for descriptor in [STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO]
    where fcntl(descriptor, F_GETFD) == -1 {
      _ = openNull(descriptor == STDIN_FILENO ? O_WRONLY : O_RDONLY)
    }
    // Initialise this now, because lazy initialisation is not safe in a signal handler.
    _ = emptyInput
  }

  /// Redirects standard input to `/dev/null`, so that the next read reports the end of input.
  ///
  /// A signal handler may call it (signal-safety(7)), once `reserveStandardDescriptors` has been called.
  package static func endInput() {
    _ = dup2(emptyInput, STDIN_FILENO)
  }

  private static func openNull(_ flags: Int32) -> Int32 {
    // SAFETY: the path is null-terminated and lives through the call.
    unsafe open("/dev/null", flags)
  }
}
