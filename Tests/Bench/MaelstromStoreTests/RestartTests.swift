import MKExplaining
import Testing

@testable import MKStress

/// `stress explain` knows that Maelstrom delivers old requests to a restarted node, and reads that node again.
@Suite struct RestartTests {
  private static let advice = "id is lower than that of init"

  /// A run of one node with its log; each timeout replaces the client.
  private struct Run {
    var writer: StoreWriter
    private var log =
      LogText.head() + Self.launch() + LogText.info("jepsen.core: Relative time begins")
    private var process = 0

    private static func launch(second: Int = 10) -> String {
      LogText.info("maelstrom.process: launching ./node []", second: second)
        .replacing("test runner", with: "node n0")
    }

    init() throws {
      writer = try StoreWriter()
      writer.setUp("init", reply: [("type", .string("init_ok")), ("in_reply_to", .integer(1))])
    }

    mutating func echo(_ number: Int) { append(.echo(number)) }

    /// Returns the number of the client that has timed out.
    @discardableResult mutating func timeOut(waiting seconds: Int64 = 6) -> Int {
      append(.echo(0, type: "info", error: ":net-timeout"))
      writer.wait(seconds: seconds)
      process += 1
      return process
    }

    mutating func kill() { writer.nemesis("kill", #"{"n0" :killed}"#) }

    /// Returns the number of the client that has sent `init`.
    ///
    /// If `init` times out, the nemesis crashes, and the history does not name the node.
    @discardableResult mutating func start(second: Int = 10, answersInit: Bool = true) -> Int {
      let client = 1_000 + writer.history.count
      log += Self.launch(second: second)
      writer.nemesis("start", answersInit ? #"{"n0" :started}"# : ":all") { writer in
        writer.appendUnansweredInit(to: "n0", from: "c\(client)")
        guard answersInit else { return }
        writer.appendMessage(
          [("type", .string("init_ok")), ("in_reply_to", .integer(1))], to: "c\(client)")
      }
      writer.wait(seconds: 1)
      return client
    }

    mutating func reject(
      _ type: String = "echo_ok", replyTo client: Int, number: Int, second: Int = 11
    ) {
      let reply =
        #":src "n0", :dest "c\#(client)", :body {:type "\#(type)", :in_reply_to \#(number)}"#
      log += LogText.rejection(LogText.invalid("dest", reply), second: second)
    }

    func diagnostics() throws -> [Anomaly] { try writer.read(log: log).diagnostics }

    private mutating func append(_ operation: StoreWriter.Operation) {
      var operation = operation
      operation.process = process
      writer.append(operation)
    }
  }

  /// A run in which Maelstrom has rejected a late reply, and has restarted the node after a second timeout.
  private func restartedRun() throws -> Run {
    var run = try Run()
    run.echo(111)
    run.reject(replyTo: run.timeOut(), number: 2)
    run.timeOut()
    run.kill()
    run.start()
    run.echo(222)
    return run
  }

  @Test(arguments: [true, false]) func aReplyToAnOldRequestNamesTheKill(hasJournal: Bool) throws {
    var run = try Run()
    run.echo(1)
    run.kill()
    let client = run.timeOut()
    run.start()
    run.reject(replyTo: client, number: 2)
    run.timeOut()
    if !hasJournal { run.writer.removeJournal() }
    let anomalies = try run.diagnostics()
    #expect(anomalies.map { $0.kind.rawValue } == ["node-not-heard"])
    let silence = try #require(anomalies.first)
    #expect(silence.cause.contains("killed") && silence.cause.contains(Self.advice))
    #expect(silence.explanations[0].summary.contains("n0 was down from"))
  }

  @Test(arguments: [true, false])
  func aTimeoutGetsTheAdviceIfTheRestartedNodeHasAnsweredIt(isAnswered: Bool) throws {
    var run = try Run()
    run.kill()
    run.timeOut()
    run.start()
    if isAnswered {
      run.writer.appendMessage(
        [("type", .string("echo_ok")), ("in_reply_to", .integer(1))], to: "c1")
    }
    run.echo(1)
    #expect(try run.diagnostics().map { $0.cause.contains(Self.advice) } == [isAnswered])
  }

  /// Neither the earlier faults nor a later restart are among the causes.
  @Test(arguments: [true, false], [true, false])
  func aSingleInitOKAfterItsTimeoutIsLate(hasJournal: Bool, restartsAgain: Bool) throws {
    var run = try Run()
    run.echo(1)
    run.writer.nemesis("pause", #"{"n0" :paused}"#)
    run.kill()
    run.reject("init_ok", replyTo: run.start(second: 30, answersInit: false), number: 1, second: 41)
    if restartsAgain {
      run.kill()
      run.start(second: 50)
    }
    if !hasJournal { run.writer.removeJournal() }
    let cause =
      hasJournal
      ? "The reply came later than 10 s after its request."
      : "The reply came after its client had timed out, or the request was answered twice."
    #expect(try run.diagnostics().map(\.cause) == [cause])
  }

  @Test(arguments: [(true, 31), (false, 31), (false, 39), (true, 41)])
  func aSecondInitOKAfterARestartIsNamed(hasJournal: Bool, second: Int) throws {
    var run = try Run()
    run.echo(1)
    run.kill()
    run.reject("init_ok", replyTo: run.start(second: 30), number: 1, second: second)
    if !hasJournal { run.writer.removeJournal() }
    let silence = try #require(try run.diagnostics().first)
    #expect(silence.explanations[0].summary.contains("answered init twice"))
  }

  @Test(arguments: [true, false]) func timeoutsAfterARestartAreReported(hasJournal: Bool) throws {
    var run = try restartedRun()
    for _ in 0..<3 {
      run.timeOut()
      run.echo(222)
    }
    if !hasJournal { run.writer.removeJournal() }
    let anomalies = try run.diagnostics()
    #expect(
      anomalies.map { "\($0.kind.rawValue) \($0.count)" } == ["node-not-heard 1", "no-answer 3"])
    let silence = try #require(anomalies.first)
    #expect(!silence.cause.contains("killed"))
    #expect(silence.explanations[0].summary.contains("again after its restart"))
    #expect(silence.explanations[0].summary.contains("2 requests went unanswered") == hasJournal)
    let text = silence.text(columnCount: nil)
    #expect(text.contains("echo 111") == hasJournal && !text.contains("echo 222"))
  }

  @Test(arguments: [true, false]) func aRestartedNodeCanGoSilentAgain(isRejected: Bool) throws {
    var run = try restartedRun()
    run.timeOut()
    run.echo(333)
    let client = run.timeOut()
    if isRejected { run.reject(replyTo: client, number: 2) }
    run.timeOut()
    let anomalies = try run.diagnostics()
    #expect(
      anomalies.map { "\($0.kind.rawValue) \($0.count)" } == ["node-not-heard 2", "no-answer 1"])
    let silence = try #require(anomalies.first)
    #expect(silence.explanations.map { $0.summary.contains("restart") } == [true, false])
    // Neither late reply answers a request from before a restart.
    #expect(!silence.cause.contains("killed") && silence.cause.contains("deadlock") != isRejected)
    #expect(silence.text(columnCount: nil).contains("echo 333"))
  }

  @Test func aRequestInFlightBelongsToTheSilenceThatFollows() throws {
    var run = try restartedRun()
    let client = run.timeOut(waiting: 0)
    run.echo(333)
    run.reject(replyTo: client, number: 2)
    #expect(try run.diagnostics().map { "\($0.kind.rawValue) \($0.count)" } == ["node-not-heard 2"])
  }

  @Test(arguments: [true, false]) func aLateRequestIsQuotedOnce(isFirstUnanswered: Bool) throws {
    var run = try Run()
    run.echo(1)
    if !isFirstUnanswered { run.timeOut() }
    run.reject(replyTo: run.timeOut(), number: isFirstUnanswered ? 2 : 1)
    run.timeOut()
    let silence = try #require(try run.diagnostics().first)
    let earlier = isFirstUnanswered ? [] : ["no answer, nor to later requests"]
    #expect(
      silence.explanations[0].lines.map(\.note)
        == ["the last message of n0"] + earlier + ["not answered in time"])
  }

  /// Maelstrom reuses its threads, so the journal can have a restarted node's output in an earlier file.
  @Test(arguments: [1, 2, 3], [1, 1_000_000] as [Int64])
  func aWriteAfterARestartIsNotAnOlderOne(file: Int, id: Int64) throws {
    var writer = try StoreWriter(concurrency: 3)
    func write(_ value: Int64, id: Int64, file: Int) {
      let body: TestValue.Members = [
        ("type", .string("write")), ("key", .string("9")), ("value", .list([.integer(value)])),
        ("msg_id", .integer(id)),
      ]
      writer.appendMessage(body, to: "lin-kv", file: file)
    }
    writer.append(.send("9", 1, at: 0))
    write(1, id: 5, file: 2)
    writer.nemesis("kill", #"{"n0" :killed}"#)
    writer.nemesis("start", #"{"n0" :started}"#)
    write(2, id: id, file: file)
    writer.append(.send("9", 2, at: 0))
    writer.append(.poll("9", [(0, 2)]))
    let cause = try #require(StoreExplanation(writer.read()).anomalies.first).cause
    #expect(cause.hasPrefix("Possibly a node was killed and restarted"))
    #expect(cause.contains("computed from an old copy") && !cause.contains("older write"))
  }
}
