import MKExplaining
import MKPlatform

// Jepsen's `stagger` draws each gap between two operations uniformly from 0 to 2 / rate. Any free client takes
// the operation. If every client is busy, the operation starts late and the next gap counts from then, so
// the rate is a ceiling.
//
// The gaps alone do not make requests overlap as they do in Maelstrom. Its clients and its network are
// threads that take milliseconds for each hop, whereas the bench takes microseconds, so a race between two
// requests would almost never show. In a burst, consecutive operations are therefore moved forward to the
// time of the first:
//
//     drawn    |  |   | |    |  | |     |   |  |
//     started  ||||          |||        |||
//
// The number of operations and the mean rate stay the same.

/// How operations are spread over time at a given rate.
package enum Pacing: String, CaseIterable, Sendable {
  /// Equal gaps. Latency counts from when an operation was due; see EvenSchedule.swift.
  case even
  /// Jepsen's random gaps. Latency counts from the request.
  case random
  /// Jepsen's random gaps, with consecutive operations started together.
  case bursts
}

/// The schedule of operations under random pacing, with or without bursts.
struct RandomSchedule: Schedule {
  /// The seeds of the gaps and of the choice of clients.
  typealias Seeds = (gaps: UInt64, clients: UInt64)

  /// The size of each burst is drawn from 1 to this count.
  private static let burstCountMax: Int = 40
  /// How far an operation may be moved forward.
  private static let advanceNanosecondsMax: UInt64 = 200_000_000

  private let meanGapSeconds: Double
  private let hasBursts: Bool
  private let end: Instant
  private var random: SplitMix64
  private var clientChoice: SplitMix64
  /// When the next burst is due.
  ///
  /// Without bursts, each one is a single operation.
  private var dueAt: Instant
  /// How many operations of the current burst have not started.
  private var remainingCount: Int = 0
  /// How far the schedule has slipped because every client was busy.
  private var lostNanoseconds: UInt64 = 0
  /// Whether an operation is due and no client was free for it.
  private var isBlocked: Bool = false

  /// - Precondition: `rate` is positive.
  init(rate: Double, hasBursts: Bool, during time: Range<Instant>, seeds: Seeds) {
    meanGapSeconds = 1 / rate
    self.hasBursts = hasBursts
    dueAt = time.lowerBound
    end = time.upperBound
    random = SplitMix64(seed: seeds.gaps)
    clientChoice = SplitMix64(seed: seeds.clients)
  }

  mutating func next(for clients: Clients, freedSlot: Int?, at now: Instant) -> ScheduleStep? {
    guard remainingCount > 0 || dueAt <= now else { return nil }
    guard let slot: Int = freeSlot(of: clients, preferring: isBlocked ? freedSlot : nil) else {
      isBlocked = true
      return nil
    }
    if remainingCount == 0 {
      let start: Instant = isBlocked ? now : dueAt
      lostNanoseconds += start.since(dueAt)
      drawBurst(at: start)
    }
    remainingCount -= 1
    isBlocked = false
    return .generate(slot: slot)
  }

  func nextDueTime(for clients: Clients, at now: Instant) -> Instant? { isBlocked ? nil : dueAt }

  func missedCount(at now: Instant, begunCount: Int) -> Int {
    let seconds: Double = Double(lostNanoseconds) / 1e9 + min(now, end).seconds(since: dueAt)
    return Quantity.clamped(seconds / meanGapSeconds)
  }

  private mutating func drawBurst(at start: Instant) {
    let countMax: Int = hasBursts ? Int(random.next() % UInt64(Self.burstCountMax)) + 1 : 1
    let limit: Instant = min(start + Self.advanceNanosecondsMax, end)
    dueAt = start
    repeat {
      remainingCount += 1
      let fraction: Double = Double(random.next() >> 11) * 0x1p-53
      dueAt = dueAt.advanced(bySeconds: 2 * fraction * meanGapSeconds)
    } while remainingCount < countMax && dueAt < limit
  }

  /// The first free client from the preferred one on, or from a random one.
  private mutating func freeSlot(of clients: Clients, preferring preferred: Int?) -> Int? {
    guard clients.outstandingCount < clients.count else { return nil }
    let first: Int = preferred ?? Int(clientChoice.next() % UInt64(clients.count))
    return (first..<first + clients.count).lazy.map { $0 % clients.count }
      .first(where: clients.isFree)
  }
}
