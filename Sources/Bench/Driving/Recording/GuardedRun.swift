/// A run of the bench that recovers from a crash of the load.
///
/// The load's thread accesses the bench until it ends or crashes; the main thread accesses it before and
/// afterwards. See `CrashGuard`.
package final class GuardedRun {
  package private(set) var bench: Bench
  private var failure: BenchFailure?

  package init(_ bench: consuming Bench) {
    bench.preserveSpoolsOnCrash()
    self.bench = bench
  }

  /// Runs the bench, leaving the results in `bench` even after a crash.
  /// - Throws: `BenchFailure` when the node does not answer `init`.
  package func run() throws(BenchFailure) {
    let signal: Int32?
    do {
      signal = try CrashGuard.run { [self] in
        do throws(BenchFailure) { try bench.run() } catch { failure = error }
      }
    } catch {
      throw BenchFailure("cannot start the load: \(error)")
    }
    if let failure { throw failure }
    if let signal { bench.rescue(from: signal) }
  }
}
