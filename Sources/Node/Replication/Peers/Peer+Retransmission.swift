import LogStore
import MKPlatform

// Each numbered message is either acknowledged or, after a timeout, counted as lost; its logs are then dirty
// again. They are sent again at once only if the peer has acknowledged a later message. Otherwise the link may
// be down or congested: all messages count as lost, and the peer gets only empty probes until it answers.

extension Peer {
  /// Records that the peer has applied a message.
  ///
  /// - Returns: the parts of that message; none if it has been acknowledged before or forgotten.
  mutating func receiveAcknowledgement(of number: Int64) -> [SentMessage.Part] {
    guard let index: Int = sent.firstIndex(where: { $0.number == number }) else { return [] }
    let message: SentMessage = sent.remove(at: index)
    if !message.isLost { byteCountInFlight -= message.byteCount }
    for part in message.parts {
      progress.markAcknowledged(part)
      if mode == .returning { progress.markDirty(part.log) }
    }
    newlyAcknowledged.append(message)
    updateGreeting(acknowledged: number)
    return message.parts
  }

  /// Processes what has arrived since the last tick, and the timeouts that have expired.
  mutating func updateTimers(at now: Instant) {
    for message in newlyAcknowledged { measure(message, acknowledgedAt: now) }
    newlyAcknowledged.removeAll()
    // The updates for a silent peer may still be on a slow link, however long they take.
    let isSilent: Bool = nextProbe != nil
    sent.removeAll {
      $0.isLost && ($0.parts.isEmpty || !isSilent)
        && $0.time.advanced(byNanoseconds: ReplicationOptions.lostMessageLifetime) <= now
    }
    resumeAfterLoss(at: now)
    expireOverdueMessages(at: now)
    guard !acknowledgements.isEmpty else { return }
    if unacknowledgedByteCount >= options.promptByteCount {
      acknowledgementDue = now
    } else if acknowledgementDue == nil {
      acknowledgementDue = now.advanced(
        byNanoseconds: options.acknowledgementDelay(nodeCount: nodeCount))
    }
  }

  /// Returns when a message counts as lost unless it has been acknowledged.
  func deadline(of message: SentMessage) -> Instant {
    message.time.advanced(
      byNanoseconds: message.isPrompt ? promptRoundTrip.timeout : roundTrip.timeout)
  }

  /// When to ask for the outstanding acknowledgements, which the peer might otherwise delay for long.
  var acknowledgementRequestDue: Instant? {
    let delay: Int64 = promptRoundTrip.timeout + ReplicationOptions.idleTime
    guard acknowledgementRequestTime == nil, nextProbe == nil, !hasUpdates,
      delay < roundTrip.timeout,
      let oldest: SentMessage = sent.first(where: { !$0.isLost })
    else { return nil }
    return oldest.time.advanced(byNanoseconds: delay)
  }

  /// When a peer that was asked counts as unreachable.
  var responseDeadline: Instant? {
    acknowledgementRequestTime?.advanced(byNanoseconds: promptRoundTrip.timeout)
  }

  /// Updates the round trips, the window and the probes for an acknowledged message.
  private mutating func measure(_ message: SentMessage, acknowledgedAt now: Instant) {
    let time: Int64 = Int64(clamping: now.since(message.time))
    // A greeting would shorten `acknowledgementRequestDue` from the start, which doubles the
    // messages of a large cluster under light load.
    let isMeasured: Bool = message.number >= firstMeasuredNumber && !message.parts.isEmpty
    switch (message.isLost, message.isPrompt) {
    case (true, false): roundTrip.extendTimeout(toCover: time)
    case (true, true): promptRoundTrip.extendTimeout(toCover: time)
    case (false, false): if isMeasured { roundTrip.measure(time) }
    case (false, true): if isMeasured { promptRoundTrip.measure(time) }
    }
    // The message was late, not lost.
    if message.isLost { lossRecoveryEnd = nil }
    windowByteCount = min(windowByteCount + message.byteCount, options.windowByteCountMax)
    highestAcknowledged = max(highestAcknowledged, message.number)
    if nextProbe != nil {
      nextProbe = nil
      probeCount = 0
      isBacklogged = hasUpdates
    }
  }

  /// Resumes the exchange at once if a message arrives after a loss in either direction.
  ///
  /// A peer that counted as unreachable is probed now. A peer that asks for an immediate answer has missed
  /// answers itself, so what it could have acknowledged by now is lost.
  private mutating func resumeAfterLoss(at now: Instant) {
    if hasReceived, let probe: Instant = nextProbe {
      let earliest: Instant = sent.last?.time.advanced(byNanoseconds: options.interval) ?? now
      nextProbe = min(probe, max(now, earliest))
    }
    if hasReceived, let asked: Instant = acknowledgementRequestTime {
      // The answer acknowledges everything that the peer has applied.
      acknowledgementRequestTime = nil
      promptRoundTrip.measure(Int64(clamping: now.since(asked)))
      expire(sent.indices.filter { sent[$0].time < asked }, at: now)
    }
    hasReceived = false
    guard needsResponse else { return }
    needsResponse = false
    acknowledgementDue = now
    let measured: [Int64] = [roundTrip.shortest, promptRoundTrip.shortest].compactMap(\.self)
    guard nextProbe == nil, let shortest: Int64 = measured.min() else { return }
    let end: Instant = now.advanced(byNanoseconds: -2 * shortest)
    expire(sent.indices.filter { sent[$0].time < end }, at: now)
  }

  /// Counts the messages that were not acknowledged in time as lost.
  private mutating func expireOverdueMessages(at now: Instant) {
    if nextProbe == nil, let answer: Instant = responseDeadline, answer <= now { nextProbe = now }
    if let probe: Instant = nextProbe {
      if probe <= now { markAllLost(at: now) }
    } else {
      expire(sent.indices.filter { deadline(of: sent[$0]) <= now }, at: now)
    }
  }

  /// Counts some of the messages in flight as lost, and has them sent again or the peer probed.
  private mutating func expire(_ indices: [Int], at now: Instant) {
    let overdue: [Int] = indices.filter { !sent[$0].isLost }
    guard let oldest: Int = overdue.first else { return }
    guard sent[oldest].number < highestAcknowledged else {
      nextProbe = now
      return markAllLost(at: now)
    }
    markLost(overdue, at: now)
    isBacklogged = true
  }

  private mutating func markAllLost(at now: Instant) {
    acknowledgementRequestTime = nil
    markLost(sent.indices.filter { !sent[$0].isLost }, at: now)
  }

  private mutating func markLost(_ indices: [Int], at now: Instant) {
    lossRecoveryEnd = now.advanced(byNanoseconds: ReplicationOptions.lossRecoveryTime)
    firstMeasuredNumber = nextNumber
    for index in indices { markLost(at: index) }
  }

  private mutating func markLost(at index: Int) {
    windowByteCount = max(min(windowByteCount, byteCountInFlight / 2), 1)
    let message: SentMessage = sent[index]
    sent[index].isLost = true
    byteCountInFlight -= message.byteCount
    counts.lostMessages += 1
    for part in message.parts {
      let isMissing: Bool = progress[part.log].markLost(part, in: message.number)
      if isMissing { progress.markDirty(part.log) }
    }
  }
}
