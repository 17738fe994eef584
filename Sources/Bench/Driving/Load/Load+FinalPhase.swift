import Platform

// The final phase: after the load, clients read the nodes' state, a few at a time. A client pauses if
// it got nothing new, or no good answer.

extension Load {
  private static let pauseNanoseconds: UInt64 = 200_000_000

  /// Starts the first clients of the final phase.
  mutating func beginFinalPhase() {
    phase = .final
    finalReaderCount = workload.beginFinalPhase(clients.count)
    for slot in 0..<min(finalReaderCount, workload.facts.finalClientsAtOnce) {
      joinFinalPhase(slot)
    }
  }

  private mutating func joinFinalPhase(_ slot: Int) {
    replaceIfGone(slot)
    if workload.facts.crashesBeforeFinalPhase { crash(slot) }
    clients[slot].finalStanding = .underWay
    workload.joinFinalPhase(slot)
    continueFinal(slot)
  }

  /// How many clients have done all that they had to.
  var finishedReaderCount: Int {
    (0..<clients.count).count { clients[$0].finalStanding == .done }
  }

  /// Whether every client that takes part is done.
  ///
  /// In haste it is over when none has anything under way: what there was to read has been read.
  var isFinalPhaseOver: Bool {
    if finishedReaderCount == finalReaderCount { return true }
    guard let haste = options.haste, haste.replyTimeoutNanoseconds != nil else { return false }
    return !haste.waitsForMissing && outstandingCount == 0
  }

  /// Goes on with a client whose operation is over, unless it pauses.
  mutating func continueFinal(_ slot: Int) {
    guard clients[slot].finalStanding == .underWay, clients[slot].resumesAt == nil, !isOver
    else { return }
    goOnFinally(slot, isAfterPause: false)
  }

  private mutating func goOnFinally(_ slot: Int, isAfterPause: Bool) {
    replaceIfGone(slot)
    let moment = clients[slot].moment(.ok, at: stamp())
    switch workload.nextFinal(slot, moment, isAfterPause) {
    case .operation(let request): begin(request, slot, dueAt: now, at: stamp())
    case .pause: pauseFinal(slot)
    case .done:
      clients[slot].finalStanding = .done
      let next = slot + workload.facts.finalClientsAtOnce
      if next < finalReaderCount { joinFinalPhase(next) }
    }
  }

  /// Lets a client wait before it goes on.
  mutating func pauseFinal(_ slot: Int) {
    clients[slot].resumesAt = now + Self.pauseNanoseconds
  }

  /// Goes on with the clients whose pause is over.
  ///
  /// O(clients); called some times a second.
  mutating func resumeFinal() {
    guard !isOver else { return }
    for slot in 0..<clients.count {
      guard let time = clients[slot].resumesAt, time <= now else { continue }
      clients[slot].resumesAt = nil
      guard clients[slot].finalStanding == .underWay else { continue }
      goOnFinally(slot, isAfterPause: true)
    }
  }
}
