// A peer of a release before 1.1.0 sends no `floors`, and never confirms a recovery. Waiting for it
// would make it impossible to upgrade a cluster without journals node by node. So the node
// estimates when that peer is done.
//
// While the peer has a backlog, it answers each acknowledgement with another large message. It
// counts as done when it has acknowledged a message that was sent after the last sign of a backlog.
// Only a lost message or an unusual mix of record sizes can make this estimate too early.

extension Replica {
  /// Warns of a peer that cannot confirm a recovery, and estimates when it has sent everything.
  mutating func trackRecovery(inOlder message: ReplicateMessage, byteCount: Int, from index: Int) {
    guard membership.isCatchingUp else { return }
    if !peers[index].isReportedAsOlder {
      peers[index].isReportedAsOlder = true
      errors.append(
        "\(peers[index].displayName) runs a release before 1.1.0, so this node cannot verify a "
          + "recovery from it; if this node has lost data, check that polls at both nodes agree "
          + "before you stop another node; releases before 1.0.0 return no lost records at all")
    }
    guard !message.isReturning, !peers[index].hasConfirmed else { return }
    let fullByteCount: Int = peers[index].limits.combinedByteCountMax(
      preferring: options.messageByteCountMax)
    let hasBacklog: Bool =
      !peers[index].hasNothingToReturn || byteCount >= fullByteCount / 4
      || peers[index].heldByteCount > 0 || message.isPrompt && !message.parts.isEmpty
    if hasBacklog {
      peers[index].greet()
    } else {
      peers[index].hasConfirmed = peers[index].isGreeted
    }
  }
}
