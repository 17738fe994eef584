import Foundation
import TestSupport
import Testing

@testable import MKChecking
@testable import MKCluster
@testable import MKDriving
@testable import MKExplaining
@testable import MKStress

/// Short but complete runs, in which each faulty or correct node must get Maelstrom's verdict.
@Suite(.waiting) struct EndToEndTests {
  private func run(
    faulty fault: String, finalSeconds: UInt64 = 60, _ change: (inout Options) -> Void = { _ in }
  ) throws -> KafkaRun {
    try KafkaRun(StressProcess.product("FaultyNode"), [fault], finalSeconds: finalSeconds, change)
  }

  // MARK: Correct nodes

  @Test(arguments: ["correct", "holes", "refuse", "crash-code-but-store", "close-stderr"])
  func aCorrectNodeIsValid(fault: String) throws {
    let outcome = try run(faulty: fault)
    outcome.expect(.valid)
    #expect(outcome.result.figures.operationCount == KafkaRun.operationCount)
    #expect(outcome.result.final.successfulReaderCount == 10)
  }

  @Test(arguments: PayloadShape.allCases)
  func ourNodeIsValidWithEveryPayload(shape: PayloadShape) throws {
    try expectValid(StressProcess.product("maelstrom-kafka"), with: shape)
  }

  @Test(.needsPython, arguments: PayloadShape.allCases)
  func aNodeInPythonIsValidWithEveryPayload(shape: PayloadShape) throws {
    try expectValid(StressProcess.fixture("node.py"), with: shape)
  }

  private func expectValid(_ node: String, with shape: PayloadShape) throws {
    let outcome = try KafkaRun(node) {
      $0.kafka.payload = shape
      $0.operationCount = Effort.fullRounds(400)
    }
    outcome.expect(.valid)
    #expect(outcome.result.figures.availability == 1)
  }

  // MARK: Anomalies

  @Test(
    arguments: [
      ("drop", [.intPollSkip, .lostWrite, .pollSkip, .unseen]),
      ("duplicate-offset", [.inconsistentOffsets]),
      ("overwrite", [.inconsistentOffsets, .lostWrite, .unseen]),
      ("store-twice", [.duplicate]),
      ("skip-in-poll", [.intPollSkip]),
      ("reverse-poll", [.intNonmonotonicPoll, .pollSkip]),
      ("go-back", [.nonmonotonicPoll]),
      ("refuse-but-store", [.abortedRead]),
    ] as [(String, Set<KafkaAnomaly>)])
  func aFaultyNodeIsInvalidForItsFault(fault: String, anomalies: Set<KafkaAnomaly>) throws {
    let outcome = try run(faulty: fault, finalSeconds: 1)
    outcome.expect(.invalid)
    #expect(outcome.anomalies.isSuperset(of: anomalies))
    for anomaly in outcome.judgement.check.anomalies {
      #expect(anomaly.explanations.isEmpty == anomaly.isFollowOn)
      for explanation in anomaly.explanations { #expect(!explanation.lines.isEmpty) }
    }
  }

  @Test(arguments: [("forget-commits", "forgotten-commit"), ("lower-commits", "lower-commit")])
  func aWrongCommitIsARemarkThatShowsItsRequest(fault: String, name: String) throws {
    let judgement = try run(faulty: fault, finalSeconds: 1).judgement
    #expect(judgement.verdict == .valid && judgement.outcome.tolerated.map(\.name) == [name])
    let types = judgement.check.anomalies.first?.explanations.first?.lines.map(\.type)
    #expect(types?.first == "commit_offsets" && types?.last == "list_committed_offsets_ok")
  }

  @Test func aValueThatNoPollReturnsIsUnseen() throws {
    let outcome = try run(faulty: "hide-newest", finalSeconds: 1)
    #expect(outcome.judgement.verdict == .invalid)
    #expect(outcome.anomalies == [.unseen])
    // The final phase polls for it until its time limit.
    #expect(outcome.result.final.seconds >= 0.9)
    #expect(outcome.result.final.finishedReaderCount == 0)
  }

  @Test(
    arguments: [("invent", nil), ("invent-key", .foreignKey)] as [(String, ProtocolViolationKind?)])
  func anInventedValueMakesTheVerdictUnknown(fault: String, kind: ProtocolViolationKind?) throws {
    let outcome = try run(faulty: fault, finalSeconds: 1)
    #expect(outcome.judgement.verdict == .unknown)
    #expect(outcome.judgement.exitStatus == 2)
    #expect(Set(outcome.violations.counts.keys) == Set([kind].compactMap(\.self)))
  }

  // MARK: Protocol violations

  @Test(
    arguments: [
      ("debug-text", .notJSON, "got request number 300"), ("blank-line", .blankLine, ""),
      ("unknown-destination", .unknownDestination, "c999999"),
      ("extra-top-key", .notAMessage, "\"time\""),
    ] as [(String, ProtocolViolationKind, String)])
  func oneBadLineMutesTheNode(fault: String, kind: ProtocolViolationKind, text: String) throws {
    let outcome = try run(faulty: fault)
    outcome.expect(.invalid, violations: [kind: 1])
    #expect(outcome.anomalies == [])
    #expect(outcome.violations.examples.allSatisfy { text.isEmpty || $0.line.contains(text) })
  }

  @Test(arguments: ["extra-key", "null-msgs", "fractional-offset"])
  func aMalformedReplyMakesTheOutcomeUnknown(fault: String) throws {
    let outcome = try run(faulty: fault)
    #expect(outcome.judgement.verdict == .valid)
    #expect(outcome.anomalies == [])
    #expect(Set(outcome.violations.counts.keys) == [.malformedReply])
    let unknownCount = outcome.result.figures.tallies.reduce(0) { $0 + $1.counts.info }
    #expect(outcome.violations.count(of: .malformedReply) >= unknownCount && unknownCount > 5)
  }

  @Test func aSecondReplyIsIgnored() throws {
    // A second reply to a client that has crashed would mute the node.
    let outcome = try run(faulty: "answer-twice") { $0.kafka.crashRatio = 0 }
    #expect(outcome.judgement.verdict == .valid)
    #expect(outcome.anomalies == [])
    #expect(Set(outcome.violations.counts.keys) == [.unexpectedReply])
    #expect(outcome.violations.count(of: .unexpectedReply) > KafkaRun.operationCount)
  }

  @Test(
    arguments: [
      ("abort", .exited, "signal 6"), ("close-stdout", .outputClosed, "end of file"),
      ("close-stdin", .inputClosed, ""), ("die", .exited, "exit status 3"),
    ] as [(String, ProtocolViolationKind, String)])
  func aNodeThatExitsOrClosesAStreamIsInvalid(
    fault: String, kind: ProtocolViolationKind, detail: String
  ) throws {
    let outcome = try run(faulty: fault)
    outcome.expect(.invalid, violations: [kind: 1])
    #expect(outcome.violations.examples.first?.detail == detail)
    #expect(outcome.anomalies == [])
    // The violation is detected before any request times out.
    #expect(outcome.result.figures.timeoutCount == 0)
  }

  /// Runs a shell script as the node.
  private func run(script: String) throws -> KafkaRun { try KafkaRun("/bin/sh", ["-c", script]) }

  private static let correct = "'\(StressProcess.product("FaultyNode"))' correct"

  @Test func aLongLogBeforeTheFirstReplyIsRead() throws {
    let outcome = try run(
      script: "head -c 300000 /dev/zero | tr '\\0' x | fold -w 79 >&2; exec \(Self.correct)")
    #expect(outcome.judgement.verdict == .valid)
  }

  @Test func endlessLoggingDoesNotDelayReplies() throws {
    let outcome = try run(
      script: "yes 'a line of some length for the log' >&2 & exec \(Self.correct)")
    #expect(outcome.judgement.verdict == .valid)
    #expect(outcome.result.figures.timeoutCount == 0)
  }

  @Test func theProgramBehindAWrapperIsMeasuredAndKilledWithIt() throws {
    let path = FileManager.default.temporaryDirectory.path + "/stress-\(UUID().uuidString).pid"
    defer { unlink(path) }
    // Without the redirection, a background job reads /dev/null.
    let outcome = try run(script: "exec 3<&0; \(Self.correct) <&3 & echo $! > '\(path)'; wait")
    #expect(outcome.judgement.verdict == .valid)
    #expect(outcome.result.figures.nodeProcessorSeconds ?? 0 > 0)
    #expect(outcome.result.usage.peakMemoryByteCount ?? 0 > 4_000_000)
    let child = try String(contentsOfFile: path, encoding: .utf8)
      .trimmingCharacters(in: .whitespacesAndNewlines)
    let process = try #require(pid_t(child))
    // A process that was killed may remain as a zombie.
    #expect(eventually { kill(process, 0) != 0 || isZombie(process) })
  }

  private func isZombie(_ process: pid_t) -> Bool {
    let stat = try? String(contentsOfFile: "/proc/\(process)/stat", encoding: .utf8)
    return stat?.contains(") Z ") ?? true
  }

  @Test func anEndlessLineEndsTheRun() throws {
    let answer = #"{"src":"n0","dest":"c0","body":{"type":"init_ok","in_reply_to":1}}"#
    // Without requests, none can time out on a slow machine and have the line reported as unterminated.
    let outcome = try KafkaRun("/bin/sh", ["-c", "echo '\(answer)'; tr '\\0' x </dev/zero"]) {
      $0.ratePerSecond = 0
    }
    outcome.expect(.invalid, violations: [.endlessLine: 1])
    #expect(outcome.violations.examples.first?.line.hasPrefix("xxxx") == true)
  }

  /// The node replies only after the client has timed out and been replaced.
  @Test func aReplyToAReplacedClientMutesTheNode() throws {
    let outcome = try run(faulty: "late", finalSeconds: 1) {
      $0.kafka.crashRatio = 0
      $0.recoverySeconds = 0
    }
    outcome.expect(.invalid, violations: [.clientGone: 1])
    #expect(outcome.anomalies == [])
    #expect(outcome.result.figures.timeoutCount == 1)
  }

  @Test func aMissingReplyIsATimeout() throws {
    let outcome = try run(faulty: "silent") { $0.recoverySeconds = 0 }
    #expect(outcome.judgement.verdict == .valid)
    #expect(outcome.anomalies == [])
    #expect(outcome.result.figures.timeoutCount == 1)
    #expect(outcome.result.figures.errorCount == 1)
    #expect(outcome.result.figures.latencies.maximum > 5_000_000_000)
  }

  @Test func aMissingProgramIsABenchFailure() {
    #expect(throws: BenchFailure.self) { try KafkaRun("/nowhere") }
  }
}
