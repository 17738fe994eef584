/// The settings of a shrinking trial, which prints nothing and may have a short timeout based on earlier
/// runs.
///
/// A slow node may therefore appear to fail, so a failure found in a trial is replayed with longer timeouts.
package struct TrialSettings: Equatable, Sendable {
  /// How long a client waits for a reply while the nodes are idle; `nil` for the ordinary timeout.
  ///
  /// While a node is running or runnable, the ordinary timeout applies, so that the machine's load does not
  /// affect the result.
  package var replyTimeoutNanoseconds: UInt64?
  /// Whether the final phase continues while values are missing, or ends once no request is outstanding.
  var waitsForMissing: Bool

  package init(replyTimeoutNanoseconds: UInt64? = nil, waitsForMissing: Bool = false) {
    self.replyTimeoutNanoseconds = replyTimeoutNanoseconds
    self.waitsForMissing = waitsForMissing
  }
}
