import Foundation
import TestSupport
import Testing

/// What a run reports about a node that exits, or whose handler fails.
@Suite(.waiting, .needsPython) struct NodeFailureTests {
  @Test func aTimeoutShowsTheTracebackOfTheHandler() throws {
    let run = try MistakenRun("FailingHandler", "-w echo --count 1 --concurrency 1")
    #expect(run.status == 1 && run.output.contains("KeyError: 'ehco'"), "\(run.output)")
    #expect(
      run.output.contains("cause Possibly the handler of echo fails")
        && !run.output.contains("flush"))
    #expect(run.page.contains("KeyError: &#39;ehco&#39;") && !run.page.contains("flush"))
    let lines = (run.result["nodes"] as? [[String: Any]])?.first?["stderr"] as? [String]
    #expect(lines?.contains("KeyError: 'ehco'") == true)
  }

  @Test func theExceptionOfAThreadDoesNotHideThatOfTheExit() throws {
    let run = try MistakenRun("TwoFailures", "-w echo --count 1 --concurrency 1")
    #expect(run.status == 1 && run.output.contains("KeyError: 'ehco'"), "\(run.output)")
    #expect(run.output.contains("waiting … IndexError: pop from empty list"), "\(run.output)")
    #expect(run.page.contains("IndexError: pop from empty list"))
  }

  @Test(arguments: [
    ("ExitingLog", "-w kafka --concurrency 2"),
    ("ExitingLog", "-w kafka --concurrency 2 --keep-going"),
    ("FailingRead", "-w broadcast --concurrency 1 --availability total"),
  ])
  func aCrashComesFirstAndHasNoConsequences(mistake: String, options: String) throws {
    let run = try MistakenRun(mistake, options + " --count 500 --seed 1")
    #expect(run.status == 1 && run.anomalies.isEmpty, "\(run.output)")
    #expect(run.reasons == ["n0 exited before the test ended."])
    #expect(run.output.hasPrefix("exited by n0 at "))
    #expect(run.output.contains("n0's last lines on stderr") && !run.output.contains("final phase"))
  }
}
