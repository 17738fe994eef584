import MKChecking
import MKExplaining
import Testing

@testable import MKMaelstromStore
@testable import MKStress

/// Runs whose files are incomplete: they are never valid, and never show a violation of a correct node.
@Suite struct DamagedRunTests {
  private static let valid = "{:stats {:count 4}, :workload {:valid? true}, :valid? true}"

  private func correctRun() throws -> StoreWriter {
    try StoreWriter(
      .send("9", 1, at: 0), .poll("9", [(0, 1)]), .send("9", 2, at: 1), .poll("9", [(1, 2)]))
  }

  private func compare(_ writer: StoreWriter, _ results: String = valid, log: String? = nil) throws
    -> VerdictComparison
  {
    let run = try writer.read(results: results, log: log)
    return VerdictComparison(run.judge(), run)
  }

  @Test func everyTruncationIsUnknown() throws {
    var writer = try correctRun()
    #expect(try compare(writer).verdict == .valid)
    let text = writer.history.joined(separator: "\n")
    let lineEnds = text.utf8.enumerated().filter { $1 == 0x0A }.map(\.offset)
    for count in Array(stride(from: 0, to: text.count, by: 13)) + lineEnds {
      writer.history = [String(text.prefix(count))]
      let comparison = try compare(writer)
      #expect(comparison.verdict == .unknown && comparison.anomalies.isEmpty, "\(count)")
      #expect(comparison.reasons.first?.contains("history.edn") == true)
    }
  }

  @Test(arguments: [nil, "garbage"]) func everyLostLineIsUnknown(replacement: String?) throws {
    for index in 0..<8 {
      var writer = try correctRun()
      writer.history.replaceSubrange(index...index, with: replacement.map { [$0] } ?? [])
      writer.removeJournal()
      let comparison = try compare(writer)
      #expect(comparison.verdict == .unknown && comparison.anomalies.isEmpty, "\(index)")
    }
  }

  @Test func aViolationBeforeTheTruncationIsReported() throws {
    var writer = try StoreWriter(.send("9", 1, at: 0), .send("9", 2, at: 0), .poll("9", [(0, 2)]))
    writer.history.removeLast()
    let comparison = try compare(writer, "{:workload {:valid? false}, :valid? false}")
    #expect(
      comparison.verdict == .invalid && comparison.reasons.last?.contains("truncated") == true)
  }

  @Test func aGapAddsNothingToWhatMaelstromFound() throws {
    var writer = try correctRun()
    writer.history.removeFirst(2)
    let results = "{:workload {:valid? false, :bad-error-types (:duplicate)}, :valid? false}"
    let comparison = try compare(writer, results)
    #expect(comparison.verdict == .unknown && comparison.anomalies.isEmpty)
  }

  @Test(arguments: ["{:valid? false}", "{:workload {:valid? tr", "", "<html>"])
  func resultsThatAreInvalidOrUnreadableRuleOutValid(results: String) throws {
    #expect(try compare(correctRun(), results).verdict == .unknown)
  }

  @Test func aDamagedJournalIsReportedAndCausesNoAnomaly() throws {
    var writer = try StoreWriter()
    for number in 0..<4 {
      writer.append(.echo(number))
      writer.wait(seconds: 2)
    }
    writer.corruptNodeJournal(at: 0)
    let run = try writer.read(results: Self.valid)
    #expect(run.diagnostics.isEmpty && VerdictComparison(run.judge(), run).verdict == .valid)
    #expect(run.fileProblems.first?.contains("1.fressian is damaged at byte 0") == true)
  }

  @Test(arguments: ["journal", "log", "nothing"]) func pollsWithoutRecordsAreRecovered(
    from source: String
  ) throws {
    var poll = StoreWriter.Operation.poll("9", [(0, 1)])
    poll.result = "[[:poll]]"
    let assign = StoreWriter.Operation(
      name: "assign", value: "[9]", options: ", :seek-to-beginning? true", exchanges: [])
    var writer = try StoreWriter(.send("9", 1, at: 0), assign, poll)
    if source != "journal" { writer.removeJournal() }
    let log = [
      ("send", #"[[:send "9" [0 1]]]"#), ("assign", #"["9"]"#),
      ("poll", #"[[:poll {"9" [[0 1]]}]]"#),
    ]
    .map {
      LogText.operation("0", ":invoke", ":\($0)", $1) + LogText.operation("0", ":ok", ":\($0)", $1)
    }
    let comparison = try compare(
      writer, "{:valid? true}", log: source == "log" ? log.joined() : nil)
    #expect(
      comparison.verdict == (source == "nothing" ? .unknown : .valid), "\(comparison.reasons)")
    #expect(comparison.anomalies.isEmpty)
  }
}
