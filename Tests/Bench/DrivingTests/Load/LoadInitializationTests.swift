import Testing

@testable import MKCluster
@testable import MKDriving
@testable import MKPlatform

@Suite struct LoadInitializationTests {
  /// Three nodes that have been sent `init`, of which n0 and n1 have answered.
  private func load() throws -> Load {
    var load = try Load(nodeCount: 3)
    load.phase = .initial
    for node in 0..<3 { load.requestInitialization(of: node) }
    for node in 0..<2 { _ = load.receive(initOK(node)) }
    return load
  }

  private func initOK(_ node: Int) -> String {
    #"{"src":"n\#(node)","dest":"c\#(node)","body":{"type":"init_ok","in_reply_to":1}}"#
  }

  private func hello(_ source: String, _ destination: String) -> String {
    #"{"src":"\#(source)","dest":"\#(destination)","body":{"type":"hello"}}"#
  }

  @Test func aSecondInitOKIsNamed() throws {
    var load = try load()
    let violation = load.receive(initOK(1))
    #expect(violation?.kind == .secondInitOK && violation?.node == "n1")
  }

  @Test func aReplyWithTheSourceAndDestinationOfItsRequestIsNamed() throws {
    var load = try load()
    let line = Array(#"{"src":"c2","dest":"n2","body":{"type":"init_ok","in_reply_to":1}}"#.utf8)
    #expect(load.receive(InputBuffer.Line(bytes: line.bytes, position: 0), of: 2) == nil)
    #expect("\(load.initializations[2].standing)".contains("a reply must swap them"))
  }

  /// Each row has the milliseconds after `init_ok`, the messages, and the nodes that are reported.
  @Test(
    arguments: [
      (0, ["n0 n2", "n0 n1"], ["n0"]), (0, ["n2 n0"], ["n2"]), (0, ["n0 n1", "n1 n2"], ["n0"]),
      (150, ["n0 n2"], ["n0"]), (400, ["n0 n2", "n2 n1"], []), (0, ["n0 n0", "n0 lin-kv"], []),
    ] as [(UInt64, [String], [String])])
  func aMessageToAPeerRightAfterInitIsReported(
    milliseconds: UInt64, messages: [String], reported: [String]
  ) throws {
    var load = try load()
    load.advance(to: Instant(nanoseconds: milliseconds * 1_000_000))
    for names in messages.map({ $0.split(separator: " ").map(String.init) }) {
      _ = load.receive(hello(names[0], names[1]))
    }
    let faults = load.violations
    #expect(
      faults.examples.map(\.node) == reported && faults.kinds.allSatisfy { $0 == .earlyMessage })
  }

  /// The bench reads `init_ok` and a message together, a second after `init`.
  ///
  /// Each row has the milliseconds at which it last found the pipe empty, and whether the node is reported.
  @Test(arguments: [(nil, false), (400, false), (800, false), (980, true)] as [(UInt64?, Bool)])
  func aMessageIsEarlyOnlyIfNoDelayOfTheBenchExplainsIt(emptyAt: UInt64?, isReported: Bool) throws {
    var load = try load()
    if let emptyAt { load.recordEmptyPipe(of: 2, at: Instant(nanoseconds: emptyAt * 1_000_000)) }
    load.advance(to: 1_000_000_000)
    _ = load.receive(initOK(2))
    load.recordEmptyPipe(of: 2, at: load.now)
    let violation = load.receive(hello("n2", "n0"))
    #expect(violation?.kind == (isReported ? .earlyMessage : nil))
  }

  @Test func aMessageBeforeInitOKIsEarlyHoweverLateItIsRead() throws {
    var load = try load()
    load.advance(to: 5_000_000_000)
    let violation = load.receive(hello("n2", "n0"))
    #expect(violation?.kind == .earlyMessage)
  }

  @Test func theEarliestUnansweredRequestIsRetained() throws {
    var load = try Load(nodeCount: 2)
    load.becomeIdle(1)
    load.becomeIdle(0)
    for node in 0..<2 { load.timeOutOverdueRequests(of: node, drainedAt: 6_000_000_000) }
    let request = load.failures.unanswered
    #expect(request?.node == 1)
  }
}
