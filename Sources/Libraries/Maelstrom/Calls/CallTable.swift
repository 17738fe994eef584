import MKLinePipeline
import MKPlatform

/// A call that is waiting for its reply.
final class PendingCall {
  let body: Body
  let destination: String
  /// The timeout of each attempt, in nanoseconds.
  let timeout: UInt64
  let retry: Retry
  /// The deadline for all attempts together; `nil` if there is none, or while the first attempt is buffered.
  var end: Instant?
  /// The `msg_id` of each attempt.
  var numbers: [Int] = []
  /// The timer that ends the timeout or the backoff.
  var timer: NodeTimer
  /// Whether the call is backing off before its next attempt.
  var isBackingOff = false
  /// The length of the next backoff before jitter, in nanoseconds.
  var backoff: UInt64
  /// The latest error 11 that has answered an attempt.
  var latestError: RPCError?
  fileprivate let waiter: Waiter<Message>

  init(
    _ body: Body, to destination: String, timeout: UInt64, retry: Retry, timer: NodeTimer,
    _ waiter: Waiter<Message>
  ) {
    self.body = body
    self.destination = destination
    self.timeout = timeout
    self.retry = retry
    backoff = retry.backoffRange?.lowerBound ?? 0
    self.timer = timer
    self.waiter = waiter
  }

  /// The error of a call whose time is up.
  ///
  /// It is indefinite even after an error 11, because another attempt may still take effect.
  var timeoutError: RPCError {
    guard let latestError else {
      return RPCError(.timeout, "\(destination) has not answered \"\(body.type)\"")
    }
    return RPCError(
      .timeout,
      "\"\(body.type)\" has not succeeded in time; the latest answer of \(destination) was "
        + "error \(latestError.code.rawValue) (\(latestError))")
  }
}

/// The pending calls of a node, indexed by `msg_id`.
struct CallTable {
  /// The distance between the first numbers for two consecutive `id`s of `init`.
  ///
  /// With an `id` of 32 bits, the numbers stay below 2⁵³, so a peer that reads them as doubles returns them exactly.
  private static let numberCountPerID: Int = 1_000_000

  private var calls: [Int: PendingCall] = [:]
  private var lastNumber = 0

  /// Skips the numbers that the node may have used before a restart, because replies to them can still arrive.
  mutating func skipNumbers(before restart: Restart) {
    guard let id: UInt32 = UInt32(exactly: restart.initID) else { return }
    lastNumber += Int(id) * Self.numberCountPerID
  }

  /// Allocates the next `msg_id`, and registers the call under it.
  mutating func makeNumber(for call: PendingCall) -> Int {
    lastNumber += 1
    calls[lastNumber] = call
    call.numbers.append(lastNumber)
    return lastNumber
  }

  /// The pending call that sent the message with this `msg_id`, or `nil` if there is none.
  subscript(number: Int) -> PendingCall? { calls[number] }

  /// The pending calls in the order of their numbers, once for each attempt.
  var attempts: [PendingCall] { calls.sorted { $0.key < $1.key }.map(\.value) }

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
