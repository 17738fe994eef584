import Platform

extension Node {
  /// Runs an action once, after a delay.
  ///
  /// Before `init` has come, the delay begins with it.
  @discardableResult
  public func after(_ delay: Duration, _ action: @escaping () throws -> Void) -> NodeTimer {
    timers.set(.once(.immediate(action)), after: delay.nanoseconds, from: clock())
  }

  /// Runs an action that may wait once, after a delay.
  @_disfavoredOverload
  @discardableResult
  public func after(
    _ delay: Duration, _ action: nonisolated(nonsending) @escaping () async throws -> Void
  ) -> NodeTimer {
    timers.set(.once(.suspending(action)), after: delay.nanoseconds, from: clock())
  }

  /// Runs an action again and again, the first time after one interval.
  ///
  /// Before `init` has come, the first interval begins with it. If the node was too busy, the runs that it missed
  /// are not made up for. If the action throws, the error goes to standard error, and the timer goes on.
  ///
  /// - Precondition: the interval is longer than zero.
  @discardableResult
  public func every(_ interval: Duration, _ action: @escaping () throws -> Void) -> NodeTimer {
    every(interval, .immediate(action))
  }

  /// Runs an action that may wait again and again; it never begins before the last run has ended.
  ///
  /// - Precondition: the interval is longer than zero.
  @_disfavoredOverload
  @discardableResult
  public func every(
    _ interval: Duration, _ action: nonisolated(nonsending) @escaping () async throws -> Void
  ) -> NodeTimer {
    every(interval, .suspending(action))
  }

  private func every(_ interval: Duration, _ action: Action) -> NodeTimer {
    precondition(interval > .zero, "an interval is longer than zero")
    let interval = interval.nanoseconds
    return timers.set(.again(action, every: interval), after: interval, from: clock())
  }

  /// Cancels a timer.
  ///
  /// An action that has begun goes on to its end.
  public func cancel(_ timer: NodeTimer) {
    timers.remove(timer)
    timers.underWay.remove(timer.number)
  }

  /// Waits.
  ///
  /// - Throws: `CancellationError` if the task is cancelled meanwhile.
  public func sleep(for duration: Duration) async throws {
    let timer = timers.makeTimer()
    let due = clock() + duration.nanoseconds
    try await withTaskCancellationHandler {
      try Task.checkCancellation()
      try await Waiter.wait(on: executor) { timers.set(timer.number, .wake($0), to: due) }
    } onCancel: {
      Task(executorPreference: executor) { await self.cancelSleep(timer) }
    }
  }

  private func cancelSleep(_ timer: NodeTimer) {
    guard case .wake(let waiter) = timers.remove(timer) else { return }
    waiter.resume(.failure(CancellationError()))
  }

  func fire(_ timer: (number: Int, event: NodeTimers.Event, due: Instant)) {
    switch timer.event {
    case .speak: beginToSpeak()
    case .once(let action): perform(action)
    case .again(let action, let interval):
      timers.underWay.insert(timer.number)
      perform(action) { [self] in
        guard timers.underWay.remove(timer.number) != nil else { return }
        // The next time that has not gone by, counted from when it was due.
        let late = clock().since(timer.due) / interval
        timers.set(timer.number, timer.event, to: timer.due + (late + 1) * interval)
      }
    case .call(let call): go(on: call)
    case .wake(let waiter): waiter.resume(.success(()))
    }
  }
}
