import MKLibc
import MKPlatform

extension Journal {
  /// Starts a thread that makes the journal durable after each interval.
  ///
  /// The thread does not retain the journal. It exits when the journal is deallocated or closed, or
  /// has failed; the next write reports the failure.
  func startSyncing(every interval: Duration) throws(FileFailure) {
    // The thread inherits this mask, so signals go to other threads and do not interrupt its sleep.
    let before = SignalMask.change(SIG_BLOCK, nil)
    defer { SignalMask.restore(before) }
    let (seconds, attoseconds) = interval.components
    do throws(SystemError) {
      try SystemThread.start { [weak self] in
        var time = timespec(tv_sec: Int(seconds), tv_nsec: Int(attoseconds / 1_000_000_000))
        repeat {
          // SAFETY: `time` lives through the call.
          unsafe _ = nanosleep(&time, nil)
        } while (try? self?.makeDurable()) != nil
      }.detach()
    } catch {
      throw FileFailure("start a thread for", directory.path, code: error.number)
    }
  }
}
