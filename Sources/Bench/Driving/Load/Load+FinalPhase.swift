import MKChecking
import MKPlatform

// The final phase: after the load, clients read the nodes' state, a few at a time. A client pauses if its
// operation failed or returned nothing new.

extension Load {
  private static let pauseNanoseconds: UInt64 = 200_000_000

  /// Starts the first clients of the final phase, which supersedes any earlier one.
  mutating func beginFinalPhase() {
    phase = .final
    for slot in 0..<clients.count {
      clients[slot].finalState = .notParticipating
      clients[slot].resumesAt = nil
    }
    finalReaderCount = workload.beginFinalPhase(clientCount: clients.count)
    for slot in 0..<min(finalReaderCount, workload.description.finalClientsAtOnce) {
      joinFinalPhase(slot)
    }
  }

  private mutating func joinFinalPhase(_ slot: Int) {
    replaceIfGone(slot)
    if workload.description.crashesBeforeFinalPhase { crash(slot) }
    clients[slot].finalState = .underWay
    workload.joinFinalPhase(slot)
    continueFinal(slot)
  }

  /// The number of clients that have completed their final reads, whatever the outcomes.
  var finishedReaderCount: Int {
    (0..<clients.count).count { clients[$0].finalState == .done }
  }

  /// Returns the counts of the final phase, whose operations begin at an index in the history.
  func finalFigures(since firstOperation: Int) -> FinalPhaseFigures {
    let operations: Range<Int> = firstOperation..<workload.operationCount()
    // Kafka's final phase also has operations without a request.
    let reads: [RecordedOperation] = operations.map(workload.recorded).filter { $0.lines != nil }
    let okCount: Int = reads.count { $0.outcome == .ok }
    // A client that reads only once is done even if that read has failed.
    let successfulCount: Int =
      workload.description.hasSingleFinalRead ? okCount : finishedReaderCount
    return FinalPhaseFigures(
      subjectCount: workload.finalSubjectCount(), readerCount: finalReaderCount,
      finishedReaderCount: finishedReaderCount, successfulReaderCount: successfulCount,
      haveAllReadsFailed: !reads.isEmpty && okCount == 0 && successfulCount == 0,
      operations: operations)
  }

  /// Whether every client that takes part is done.
  ///
  /// In a trial, the phase also ends once no request is outstanding, unless
  /// `waitsForMissing` is set.
  var isFinalPhaseOver: Bool {
    if finishedReaderCount == finalReaderCount { return true }
    return options.trial?.waitsForMissing == false && clients.outstandingCount == 0
  }

  /// Starts the next final operation of an idle client, unless it is paused.
  mutating func continueFinal(_ slot: Int) {
    guard clients[slot].finalState == .underWay, clients[slot].resumesAt == nil, !isOver
    else { return }
    beginFinalStep(slot, isAfterPause: false)
  }

  private mutating func beginFinalStep(_ slot: Int, isAfterPause: Bool) {
    replaceIfGone(slot)
    let moment = clients[slot].moment(.ok, at: stamp())
    switch workload.nextFinal(slot, at: moment, isAfterPause: isAfterPause) {
    case .operation(let request): begin(request, slot, dueAt: now, at: stamp())
    case .pause: pauseFinal(slot)
    case .done:
      clients[slot].finalState = .done
      let next = slot + workload.description.finalClientsAtOnce
      if next < finalReaderCount { joinFinalPhase(next) }
    }
  }

  /// Pauses a client before its next final operation.
  mutating func pauseFinal(_ slot: Int) {
    clients[slot].resumesAt = now + Self.pauseNanoseconds
  }

  /// Resumes the clients whose pause has ended.
  ///
  /// O(clients); called on each tick.
  mutating func resumeFinal() {
    guard !isOver else { return }
    for slot in 0..<clients.count {
      guard let time = clients[slot].resumesAt, time <= now else { continue }
      clients[slot].resumesAt = nil
      guard clients[slot].finalState == .underWay else { continue }
      beginFinalStep(slot, isAfterPause: true)
    }
  }
}
