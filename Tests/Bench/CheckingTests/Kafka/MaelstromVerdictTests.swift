import TestSupport
import Testing

@testable import MKChecking
@testable import MKExplaining

/// The checker reproduces Maelstrom's verdicts on nodes with one bug each.
///
/// The node and its clients are simulated, with the work that Maelstrom's generator makes: ten live
/// keys of halving popularity, 16 writes a key, half sends and half polls, assigns, crashes, and at
/// the end everybody reads everything. The expected sets were found by running Maelstrom itself on
/// such nodes.
struct MaelstromVerdictTests {
  private static let verdicts: [(NodeBug, Verdict, Set<KafkaAnomaly>)] = [
    (.none, .valid, []),
    (.holes, .valid, []),
    (.losesSends, .invalid, [.intPollSkip, .lostWrite, .pollSkip, .unseen]),
    (.overwritesRecords, .invalid, [.inconsistentOffsets, .lostWrite, .unseen]),
    (.reusesOffsets, .invalid, [.inconsistentOffsets]),
    (.reversesPolls, .invalid, [.intNonmonotonicPoll, .pollSkip]),
    (.omitsRecords, .invalid, [.intPollSkip]),
    (.hidesNewest, .invalid, [.unseen]),
    (.refusesAndStores, .invalid, [.abortedRead]),
    (.storesAndIsUncertain, .valid, []),
    (.stopsReplying, .invalid, [.unseen]),
    (.inventsRecords, .unknown, [.noWriter]),
  ]

  @Test(arguments: verdicts)
  func theVerdictIsMaelstroms(bug: NodeBug, verdict: Verdict, kinds: Set<KafkaAnomaly>) {
    var run = BuggyRun(bug: bug)
    run.work(operationCount: Effort.isExhaustive ? 6000 : 2500)
    run.readEverything()
    let report = run.builder.judge()
    #expect(Set(report.anomalies.compactMap(\.kafkaKind)) == kinds)
    #expect(report.verdict == verdict)
    #expect(report.reasons.isEmpty == (verdict == .valid))
  }

  @Test(arguments: KafkaOperationKind.allCases)
  func aKindOfOperationThatNeverSucceedsMakesARunInvalid(kind: KafkaOperationKind) {
    let counts = KafkaOperationKind.allCases.map {
      $0 == kind ? OperationCounts(fail: 1, info: 1) : OperationCounts(ok: 3)
    }
    let report = Judgement(
      anomalies: [], counts: counts, names: KafkaOperationKind.timed.map(\.name))
    #expect(report.verdict == (kind == .crash ? .valid : .invalid))
    #expect(report.okFraction == 9.0 / 11)
  }

  @Test func aKindThatWasNotTriedNeedNotSucceed() {
    let report = Judgement(
      anomalies: [], counts: [OperationCounts(ok: 1)], names: ["poll"])
    #expect(report.verdict == .valid && report.reasons.isEmpty && report.okFraction == 1)
  }

  @Test func failedOperationsOutweighAnUnknownVerdict() {
    let anomaly = Anomaly(kind: KafkaAnomaly.noWriter, count: 1, explanations: [])
    let report = Judgement(
      anomalies: [anomaly], counts: [OperationCounts(info: 1)], names: ["send"])
    #expect(report.verdict == .invalid && report.reasons.count == 2)
  }
}

/// The bug of a simulated node.
enum NodeBug: String {
  case none, holes, losesSends, overwritesRecords, reusesOffsets, reversesPolls
  case omitsRecords, hidesNewest, refusesAndStores, storesAndIsUncertain, stopsReplying
  case inventsRecords
}

/// A node with a bug, the clients that drive it, and the history that they leave behind.
private struct BuggyRun {
  private typealias Record = (offset: Int64, value: ValueNumber)

  let builder = HistoryBuilder()
  private let bug: NodeBug
  private var random = SeededGenerator(seed: 5)
  private var isSilent = false

  private var logs: [[Record]] = []
  private var nextOffset: [Int64] = []
  private var sentCounts: [ValueNumber] = []
  private var liveKeys: [KeyNumber] = []
  private var unread = Set<KeyNumber>()

  /// Each client's number, and its position in each key that it is assigned.
  private var clients: [(number: UInt32, positions: [KeyNumber: Int64])] = []
  private var clientCount: UInt32 = 0

  init(bug: NodeBug) {
    self.bug = bug
    for _ in 0..<10 { liveKeys.append(addKey()) }
    for _ in 0..<6 { clients.append((newClient(), [:])) }
  }

  mutating func work(operationCount: Int) {
    for number in 0..<operationCount {
      if bug == .stopsReplying, number == operationCount / 2 { isSilent = true }
      let client = Int.random(in: clients.indices, using: &random)
      if random.oneIn(300) {
        crash(client)
      } else if random.oneIn(16) {
        assign(client)
      } else if random.oneIn(2) {
        send(client)
      } else {
        poll(client)
      }
    }
  }

  mutating func readEverything() {
    for client in clients.indices {
      crash(client)
      builder.assign(clients[client].number)
      for key in logs.indices { clients[client].positions[KeyNumber(key)] = 0 }
      for _ in 0..<3 { poll(client) }
    }
  }

  // MARK: The clients

  private mutating func send(_ client: Int) {
    let index = min((Int.random(in: 0..<1024, using: &random) | 512).trailingZeroBitCount, 9)
    let key = liveKeys[index]
    sentCounts[Int(key)] += 1
    let value = sentCounts[Int(key)]
    if value == 16 { liveKeys[index] = addKey() }
    let (offset, outcome) = isSilent ? (0, Outcome.info) : store(value, key)
    builder.send(clients[client].number, String(key), value, at: offset, outcome)
    if outcome == .ok { unread.insert(key) }
    if outcome == .info { replace(client) }
  }

  private mutating func poll(_ client: Int) {
    var lists: [(String, [Record])] = []
    if !isSilent {
      for (key, position) in clients[client].positions.sorted(by: { $0.key < $1.key }) {
        let records = records(of: key, from: position)
        guard let highest = records.map(\.offset).max() else { continue }
        clients[client].positions[key] = highest + 1
        unread.remove(key)
        lists.append((String(key), records))
      }
    }
    builder.poll(clients[client].number, lists, isSilent ? .info : .ok)
    if isSilent { replace(client) }
  }

  private mutating func assign(_ client: Int) {
    var keys = Set(liveKeys.filter { _ in random.oneIn(2) })
    if random.oneIn(3) { keys.formUnion(unread) }
    builder.assign(clients[client].number, keys.map { String($0) }, isSilent ? .info : .ok)
    let old = clients[client].positions
    clients[client].positions = [:]
    for key in keys { clients[client].positions[key] = old[key] ?? 0 }
    if isSilent { replace(client) }
  }

  private mutating func crash(_ client: Int) {
    builder.crash(clients[client].number)
    replace(client)
  }

  private mutating func replace(_ client: Int) {
    clients[client] = (newClient(), [:])
  }

  private mutating func newClient() -> UInt32 {
    clientCount += 1
    return clientCount
  }

  // MARK: The node

  private mutating func store(_ value: ValueNumber, _ key: KeyNumber) -> (Int64, Outcome) {
    let log = Int(key)
    var offset = nextOffset[log]
    switch bug {
    case .losesSends where random.oneIn(50):
      nextOffset[log] += 1
      return (offset, .ok)
    case .overwritesRecords where random.oneIn(50) && !logs[log].isEmpty:
      let last = logs[log].removeLast()
      logs[log].append((last.offset, value))
      return (last.offset, .ok)
    case .reusesOffsets where random.oneIn(50) && offset > 0:
      offset -= 1
    case .holes:
      offset += .random(in: 0...3, using: &random)
    default: break
    }
    logs[log].append((offset, value))
    nextOffset[log] = offset + 1
    switch bug {
    case .refusesAndStores where random.oneIn(50): return (0, .fail)
    case .storesAndIsUncertain where random.oneIn(50): return (0, .info)
    case .inventsRecords where random.oneIn(200):
      logs[log].append((offset + 1, builder.history.inventedValue([0x7B, 0x7D])))
      nextOffset[log] += 1
    default: break
    }
    return (offset, .ok)
  }

  private mutating func records(of key: KeyNumber, from position: Int64) -> [Record] {
    var log = logs[Int(key)]
    if bug == .hidesNewest { log.removeLast(min(5, log.count)) }
    var records = log.filter { $0.offset >= position }
    switch bug {
    case .reversesPolls where random.oneIn(20): records.reverse()
    case .omitsRecords where random.oneIn(20) && records.count > 2: records.remove(at: 1)
    default: break
    }
    return records
  }

  private mutating func addKey() -> KeyNumber {
    logs.append([])
    nextOffset.append(0)
    sentCounts.append(0)
    return builder.history.addKey(String(logs.count - 1))
  }
}
