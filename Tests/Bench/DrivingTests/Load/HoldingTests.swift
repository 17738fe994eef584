import Testing

@testable import MKCluster
@testable import MKDriving
@testable import MKPlatform

/// Held messages that are identified by their operations, without processes.
@Suite struct HoldingTests {
  private static let toPeer = MessageLink(source: .node(0), destination: .node(1))

  /// A replay of sends to n0, which all overlap.
  private func load(held: [[HeldMessage]]) throws -> Load {
    let operations = try held.enumerated().map { index, held in
      let text = #"{"type":"send","key":"0","msg":\#(index + 1)}"#
      return Replay.Operation(
        client: 2 * index, body: try #require(ReplayBody(Array(text.utf8))), overlap: 9, pause: 1,
        held: held)
    }
    return try Load(nodeCount: 2) {
      $0.replay = Replay(operations: operations)
      $0.clientCount = 2 * held.count
    }
  }

  /// Lets the pause before the next operation pass.
  private func beginNext(_ load: inout Load) {
    load.beginDue()
    load.advance(to: load.now + 1_000_000)
    load.beginDue()
  }

  private func send(_ type: String, from source: String, to destination: String, _ load: inout Load)
  {
    _ = load.receive(
      #"{"src":"\#(source)","dest":"\#(destination)","body":{"type":"\#(type)","msg_id":1}}"#)
    load.router.deliverDue(at: load.now)
  }

  @Test(arguments: 0...2)
  func theSameMessageIsHeldWhateverPrecedesItsOperation(earlierCount: Int) throws {
    let message = HeldMessage(link: Self.toPeer, type: "copy", index: 1, delayMilliseconds: 50)
    var load = try load(held: Array(repeating: [], count: earlierCount) + [[message]])
    for _ in 0...earlierCount {
      beginNext(&load)
      for type in ["copy", "ping", "copy", "copy"] { send(type, from: "n0", to: "n1", &load) }
    }
    let sent = load.router.holding.sent
    #expect(sent.indices.filter { sent[$0].isHeld } == [4 * earlierCount + 2])
    #expect(sent.filter(\.isHeld).map(\.message) == [message])
  }

  @Test func anOperationContinuesWhenItsHeldMessageArrives() throws {
    let link = MessageLink(source: .node(0), destination: .service(.timestamps))
    let message = HeldMessage(link: link, type: "ts", index: 0, delayMilliseconds: 50)
    var load = try load(held: [[message], []])
    beginNext(&load)
    send("ts", from: "n0", to: "lin-tso", &load)
    beginNext(&load)
    send("copy", from: "n0", to: "n1", &load)
    load.advance(to: 60_000_000)
    load.router.deliverDue(at: load.now)
    send("copy", from: "n0", to: "n1", &load)
    send("copy_ok", from: "n1", to: "n0", &load)
    #expect(
      load.router.holding.sent.map { "\($0.operation) \($0.message.type)" } == [
        "0 ts", "1 copy", "0 ts_ok", "0 copy", "0 copy_ok",
      ])
  }

  @Test(arguments: [true, false])
  func aBlockingMessageDelaysTheNextOperationForUpToASecond(isSent: Bool) throws {
    let message = HeldMessage(link: Self.toPeer, type: "copy", index: 0, blocks: true)
    var load = try load(held: [[message], []])
    beginNext(&load)
    load.advance(to: 900_000_000)
    beginNext(&load)
    #expect(load.begunCount == 1)
    if isSent { send("copy", from: "n0", to: "n1", &load) } else { load.advance(to: 1_001_000_000) }
    beginNext(&load)
    #expect(load.begunCount == 2)
  }

  @Test func aMessageIsReleasedEvenIfTheNodesAreNeverIdle() throws {
    var load = try load(held: [[HeldMessage(link: Self.toPeer, type: "copy", index: 0)]])
    beginNext(&load)
    send("copy", from: "n0", to: "n1", &load)
    let areHeld = [2_900_000_000, 3_100_000_000].map { (time: Instant) in
      load.advance(to: time)
      send("ping", from: "n1", to: "n0", &load)
      load.releaseHeld()
      return load.router.holding.isAwaitingIdleness
    }
    #expect(areHeld == [true, false])
  }

  @Test func oneTypeOfMessageCanBeSlow() throws {
    var delays = RandomDelays(seed: 1)
    (delays.holdShare, delays.holdMilliseconds, delays.holdCountMax) = (1, 50, .max)
    delays.heldTypeIndex = 1
    var load = try Load(nodeCount: 2) { $0.held = .delayed(delays) }
    load.beginDue()
    for type in ["a", "b", "c", "a", "b", "c"] { send(type, from: "n0", to: "n1", &load) }
    #expect(load.router.holding.sent.suffix(3).map(\.isHeld) == [false, true, false])
  }
}
