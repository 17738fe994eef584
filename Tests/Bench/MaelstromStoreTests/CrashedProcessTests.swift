import MKChecking
import MKExplaining
import Testing

@testable import MKStress

/// If a client throws, `jepsen.log` has its exception instead of the completion of its operation.
@Suite struct CrashedProcessTests {
  private static let timeout = "Client read timeout"
  private static let error =
    "throw+: {:type :rpc-error, :code 13, :name :crash, :definite? false, "
    + #":body {:type "error", :code 13, :text "no \"key\", sorry", :in_reply_to 3}}"#

  private func invoke(_ process: Int) -> String {
    LogText.operation("\(process)", ":invoke", ":add", "\(process + 10)")
  }

  private func crash(_ process: Int, _ message: String) -> String {
    LogText.info("jepsen.generator.interpreter: Process \(process) crashed")
      .replacing("INFO", with: "WARN")
      + "clojure.lang.ExceptionInfo: \(message)\n\tat maelstrom.client$recv_BANG_.invoke(client.clj:89)\n"
  }

  private func explain(_ workload: String, _ log: String) throws -> StoreExplanation {
    var writer = try StoreWriter()
    writer.removeJournal()
    let head = LogText.head(" :nodes [\"n0\"]\n :concurrency 2\n :workload :\(workload)")
    return StoreExplanation(try writer.read(log: head + log, hasHistory: false))
  }

  @Test(arguments: ["g-counter", "pn-counter", "g-set"], [true, false])
  func anInterruptedRunShowsItsTimeoutsAndErrors(workload: String, hasSuccess: Bool) throws {
    let success = invoke(0) + LogText.operation("0", ":ok", ":add", "10")
    let failures = [
      invoke(0), invoke(1), crash(1, Self.error), crash(0, Self.timeout), invoke(2),
      crash(2, Self.timeout), invoke(3),
    ]
    let explanation = try explain(workload, (hasSuccess ? success : "") + failures.joined())
    let anomalies = explanation.anomalies
    #expect(anomalies.map { "\($0.kind.rawValue) \($0.count)" } == ["no-answer 2", "error 1"])
    let summaries = anomalies.flatMap(\.explanations).map(\.summary)
    #expect(summaries.first?.contains("the add 10 of process 0") == true)
    #expect(summaries.last?.hasPrefix(#"13 crash "no \"key\", sorry":"#) == true)
    #expect(explanation.comparison.verdict == .unknown)
  }

  @Test func aCrashWithoutAnOpenOperationIsIgnored() throws {
    let log = invoke(0) + LogText.operation("0", ":ok", ":add", "10")
    let crashes = crash(0, Self.timeout) + crash(7, Self.timeout)
    #expect(
      try explain("g-counter", log + crashes).text(columnCount: nil)
        == explain("g-counter", log).text(columnCount: nil))
  }
}
