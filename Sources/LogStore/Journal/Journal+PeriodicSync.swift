import MKLibc
import MKPlatform

extension Journal {
  /// Starts a thread that makes the journal durable whenever `timer` is due.
  ///
  /// The thread does not retain the journal. It exits when the journal is deallocated or closed, or
  /// when a sync fails; the next write reports the failure.
  func startSyncing(by timer: SyncTimer) throws(FileFailure) {
    // The thread inherits this mask, so signals go to other threads.
    let before = SignalMask.change(SIG_BLOCK, nil)
    defer { SignalMask.restore(before) }
    do throws(SystemError) {
      try SystemThread.start(stackByteCount: SystemThread.smallStackByteCount) { [weak self] in
        while timer.waitUntilSyncIsDue(), (try? self?.makeDurable()) != nil {}
      }.detach()
    } catch {
      throw FileFailure("start a thread for", directory.path, code: error.number)
    }
  }
}
