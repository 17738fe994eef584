import Testing

@testable import MKCluster
@testable import MKDriving
@testable import MKPlatform

/// A load at a rate, without pipes: each client's operations depend on the seed, not on the node.
@Suite struct EvenScheduleTests {
  private struct Sent: Equatable {
    let key: Int
    let value: Int
    let due: Instant
  }

  /// The requests of each client, in a load of 1,000 operations a second.
  ///
  /// The clock advances in steps; after each, some of the waiting clients get a reply, chosen at
  /// random.
  private func sends(answers: UInt64, seed: UInt64 = 5) throws -> [Int: [Sent]] {
    var load = try Load(seed: seed) {
      $0.ratePerSecond = 1000
      $0.operationCount = 400
      $0.clientCount = 7
      $0.timeLimitSeconds = 100
    }
    var random = SplitMix64(seed: answers)
    var sent: [Int: [Sent]] = [:]
    var now: Instant = 0
    while load.mayBegin || load.clients.outstandingCount > 0 {
      now = now + random.next() % 20_000_000
      load.advance(to: now)
      load.beginDue()
      for slot in 0..<load.clients.count where random.next() % 3 == 0 {
        let client = load.clients[slot]
        guard client.request != nil, let operation = load.kafka.clients[slot].operation else {
          continue
        }
        if operation.kind == .send {
          sent[client.name, default: []].append(
            Sent(key: operation.key, value: operation.value, due: client.dueAt))
        }
        load.answer(
          reply(to: operation.kind, value: operation.value), client: client.name,
          messageID: client.messageID,
          at: now)
      }
    }
    let (begun, waiting) = (load.begunCount, load.waitingCount ?? 0)
    #expect(begun == 400 && waiting == 0)
    return sent
  }

  private func reply(to request: KafkaRequest, value: Int) -> String {
    switch request {
    case .send: #""type":"send_ok","offset":\#(value)"#
    case .poll: #""type":"poll_ok","msgs":{}"#
    case .commitOffsets: #""type":"commit_offsets_ok""#
    case .listCommittedOffsets: #""type":"list_committed_offsets_ok","offsets":{}"#
    }
  }

  @Test func aSeedDeterminesEachClientsRequestsWhateverTheReplies() throws {
    let first = try sends(answers: 1)
    #expect(first.count == 7)
    for answers in 2...5 as ClosedRange<UInt64> { #expect(try sends(answers: answers) == first) }
    #expect(try sends(answers: 1, seed: 6) != first)
  }

  @Test func operationsBelongToTheClientsInTurn() throws {
    for (client, sends) in try sends(answers: 3) {
      for sent in sends {
        #expect(Int(sent.due.nanoseconds / 1_000_000) % 7 == client - 1)
      }
      #expect(sends.map(\.due) == sends.map(\.due).sorted())
    }
  }

  @Test func aBacklogIsFirstInFirstOut() {
    var queue = Backlog<Int>()
    var taken: [Int] = []
    for number in 0..<5000 {
      queue.append(number)
      if number % 3 == 2, let element = queue.removeFirst() { taken.append(element) }
    }
    while let element = queue.removeFirst() { taken.append(element) }
    #expect(taken == Array(0..<5000))
    #expect(queue.isEmpty)
  }
}
