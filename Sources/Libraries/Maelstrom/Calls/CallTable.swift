import Platform

/// A call that waits for its answer.
final class PendingCall {
  let body: Body
  let destination: String
  /// The timeout of each attempt, in nanoseconds.
  let timeout: UInt64
  let retry: Retry
  /// When the call is given up, however often it has been tried; nil: never.
  let end: Instant?
  /// The numbers of its messages.
  var numbers: [Int] = []
  /// Ends the timeout or the pause.
  var timer: NodeTimer
  /// Whether it pauses before the next attempt.
  var isPausing = false
  /// How long the next pause is, in nanoseconds.
  var pause: UInt64
  fileprivate let waiter: Waiter<Message>

  init(
    _ body: Body, to destination: String, timeout: UInt64, retry: Retry, at now: Instant,
    timer: NodeTimer, _ waiter: Waiter<Message>
  ) {
    self.body = body
    self.destination = destination
    self.timeout = timeout
    self.retry = retry
    end = retry.limit.map { now + $0 }
    pause = retry.pauses?.lowerBound ?? 0
    self.timer = timer
    self.waiter = waiter
  }
}

/// The calls of a node that wait for their answers, by the numbers of their messages.
struct CallTable {
  private var calls: [Int: PendingCall] = [:]
  private var lastNumber = 0

  /// A number for a message of a call: 1, 2, 3, and so on.
  mutating func makeNumber(for call: PendingCall) -> Int {
    lastNumber += 1
    calls[lastNumber] = call
    call.numbers.append(lastNumber)
    return lastNumber
  }

  /// The call that waits for the answer to the message of a number; nil if none does.
  subscript(number: Int) -> PendingCall? { calls[number] }

  mutating func end(
    _ call: PendingCall, _ result: Result<Message, any Error>, _ timers: inout NodeTimers
  ) {
    timers.remove(call.timer)
    guard !call.numbers.isEmpty else { return }
    for number in call.numbers { calls[number] = nil }
    call.numbers = []
    call.waiter.resume(result)
  }
}
