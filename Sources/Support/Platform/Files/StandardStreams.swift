import Libc

/// The descriptors 0, 1 and 2, whose numbers are never free.
///
/// The system gives the lowest free number to the next file that is opened. A journal with the number 0
/// would be read as requests, and one with the number 1 or 2 would be written to. So `/dev/null` takes the
/// place of a stream that is closed.
package enum StandardStreams {
  /// `/dev/null`, for the end of the input; -1 where it cannot be opened.
  private static let emptyInput = openNull(O_RDONLY | O_CLOEXEC)

  /// Opens `/dev/null` for each standard stream that is closed; called first in each program.
  ///
  /// They are opened the wrong way round, so that reading and writing fail as they do where a descriptor
  /// is closed.
  package static func takePlaces() {
    for descriptor in [STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO]
    where fcntl(descriptor, F_GETFD) == -1 {
      _ = openNull(descriptor == STDIN_FILENO ? O_WRONLY : O_RDONLY)
    }
    // A signal handler must not be the first to use it: that would open it there.
    _ = emptyInput
  }

  /// Ends the input: from now on a read finds its end.
  ///
  /// A signal handler may call it (signal-safety(7)), once `takePlaces` has been called.
  package static func endInput() {
    _ = dup2(emptyInput, STDIN_FILENO)
  }

  private static func openNull(_ flags: Int32) -> Int32 {
    // SAFETY: the path ends with a zero and lives through the call.
    unsafe open("/dev/null", flags)
  }
}
