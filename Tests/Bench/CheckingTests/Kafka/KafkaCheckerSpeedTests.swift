import TestSupport
import Testing

@testable import MKChecking
@testable import MKExplaining

/// How long the analysis of a long run takes, and how much memory it needs, on a simulated log
/// without bugs: 100 clients, half sends and half polls of about 70 records, 16 writes a key.
///
/// By default the runs are short, and only the verdicts are checked. For full runs with figures:
///
///     BENCH=full swift test --build-system native -c release -Xswiftc -enable-testing \
///       --filter KafkaCheckerSpeedTests
struct KafkaCheckerSpeedTests {
  @Test func aLongRunOfACorrectLogIsValid() {
    let speed = CheckerSpeed(smallCount: 5000)
    var simulation = SimulatedRun()
    let judgement = speed.measure("kafka") {
      simulation.run(speed.count)
      return simulation.history
    }
    #expect(judgement.verdict == .valid)
    #expect(judgement.anomalies.isEmpty)
    if speed.isFull { print("polled records: \(simulation.polledCount)") }
  }

  /// One log for the whole run, so that any work per key that is not linear shows.
  @Test(arguments: ["drops", "one offset", "reverses", "stores twice"])
  func aLongRunOfAFaultyLogIsInvalid(bug: String) {
    let speed = CheckerSpeed(smallCount: 1000)
    let judgement = speed.measure("kafka, \(bug)") {
      let log = HistoryBuilder()
      for page in 0..<UInt32(speed.count / 10) {
        var records: HistoryBuilder.Records = (1...9).map { (Int64(page * 10 + $0), page * 9 + $0) }
        if bug == "one offset" { records = records.map { (0, $0.value) } }
        for record in records { log.send(0, "k", record.value, at: record.offset) }
        if bug == "drops" { records.remove(at: 4) }
        if bug == "reverses" { records.reverse() }
        if bug == "stores twice" { records.append((Int64(page * 10 + 10), page * 9 + 2)) }
        log.poll(1, "k", records)
      }
      return log.history
    }
    #expect(judgement.verdict == .invalid && judgement.explained.count == 1)
  }
}

/// A correct log, its clients, and the history that they leave behind.
private struct SimulatedRun {
  private static let clientCount = 100
  private static let writesPerKey = 16

  private(set) var history = KafkaHistory()
  private(set) var polledCount = 0
  private var live: [KeyNumber] = []
  /// The length of each key's log.
  private var lengths: [Int] = []
  /// For each client, the keys it polls, and how far it has come in each.
  private var positions: [[(log: Int, next: Int)]]
  private var now: Int64 = 0
  private var random = SeededGenerator(seed: 1)

  init() {
    positions = Array(repeating: [], count: Self.clientCount)
    for _ in 0..<10 { addKey() }
  }

  mutating func run(_ count: Int) {
    for _ in 0..<count {
      now += 1000
      let client = Int.random(in: 0..<Self.clientCount, using: &random)
      if random.oneIn(2) { send(client) } else { poll(client) }
    }
    // At the end a client reads everything.
    let all = history.keyNames.count
    history.appendCrash(client: 0, at: now)
    history.appendAssign(
      EndedOperation(client: 1000, outcome: .ok, invoked: now, completed: now, lines: nil),
      keys: history.keySet(Array(0..<KeyNumber(all))))
    positions[0] = (0..<all).map { (log: $0, next: 0) }
    appendPoll(0, as: 1000)
  }

  private mutating func addKey() {
    live.append(history.addKey(String(lengths.count)))
    lengths.append(0)
  }

  private mutating func send(_ client: Int) {
    // The number of trailing zeros halves from one to the next, as the popularity of keys does.
    let index = (Int.random(in: 0..<1 << 10, using: &random) | 1 << 9).trailingZeroBitCount
    let key = live[index]
    let offset = lengths[Int(key)]
    lengths[Int(key)] += 1
    history.appendSend(
      EndedOperation(
        client: UInt32(client), outcome: .ok, invoked: now, completed: now + 100,
        lines: Exchange(request: 0, reply: 0)), key: key, value: ValueNumber(offset + 1),
      offset: Int64(offset))
    if lengths[Int(key)] == Self.writesPerKey {
      addKey()
      live[index] = live.removeLast()
    }
  }

  /// Gives the client the newest keys instead of the oldest that it has, then polls.
  private mutating func poll(_ client: Int) {
    let newest = max(lengths.count - 14, 0)
    let retained = positions[client].filter { $0.log >= newest }
    let known = (retained.last?.log).map { $0 + 1 } ?? newest
    positions[client] = retained + (known..<lengths.count).map { (log: $0, next: 0) }
    if random.oneIn(32) {
      let keys = history.keySet(positions[client].map { KeyNumber($0.log) })
      history.appendAssign(
        EndedOperation(
          client: UInt32(client), outcome: .ok, invoked: now, completed: now + 100,
          lines: Exchange(request: 0, reply: 0)), keys: keys)
    }
    appendPoll(client, as: UInt32(client))
  }

  private mutating func appendPoll(_ client: Int, as name: UInt32) {
    history.beginPolled()
    for index in positions[client].indices {
      let (log, next) = positions[client][index]
      history.appendPolled(
        key: KeyNumber(log),
        (next..<lengths[log]).map {
          ObservedRecord(offset: Int64($0), value: ValueNumber($0 + 1))
        })
      polledCount += lengths[log] - next
      positions[client][index].next = lengths[log]
    }
    let lines = Exchange(request: 0, reply: 0)
    history.appendPoll(
      EndedOperation(
        client: name, outcome: .ok, invoked: now, completed: now + 100, lines: lines,
        laterLines: lines), polled: history.endPolled(), replied: now + 50)
  }
}
