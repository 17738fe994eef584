import Foundation
import TestSupport
import Testing

/// Nodes with known faults get the verdicts that Maelstrom gave to nodes with the same faults, and the
/// anomalies that it ignores are reported too.
@Suite(.waiting) struct FaultyNodeVerdictTests {
  /// A fault, and the expected result of a run with it.
  struct Case: Sendable, CustomTestStringConvertible {
    let workload: String
    let fault: String
    let verdict: String
    var invalid: Set<String> = []
    var tolerated: Set<String> = []
    /// One of Maelstrom's figures, and its expected value.
    var figure: (name: String, value: String)?

    var testDescription: String { "\(workload) \(fault)" }
  }

  @Test(arguments: [
    Case(
      workload: "unique-ids", fault: "correct", verdict: "valid",
      figure: ("acknowledged-count", "400")),
    Case(
      workload: "unique-ids", fault: "repeat-id", verdict: "invalid", invalid: ["duplicated"]),
    Case(workload: "unique-ids", fault: "mixed-ids", verdict: "unknown"),
    Case(workload: "broadcast", fault: "correct", verdict: "valid", figure: ("lost-count", "0")),
    Case(workload: "broadcast", fault: "lose-value", verdict: "invalid", invalid: ["lost"]),
    Case(
      workload: "broadcast", fault: "never-on-one", verdict: "valid", tolerated: ["not-converged"],
      figure: ("lost-count", "0")),
    Case(
      workload: "broadcast", fault: "forget-value", verdict: "invalid", invalid: ["lost"],
      tolerated: ["read-went-back"]),
    Case(workload: "broadcast", fault: "invent-value", verdict: "valid", tolerated: ["invented"]),
    Case(
      workload: "broadcast", fault: "list-twice", verdict: "valid", tolerated: ["duplicated"],
      figure: ("duplicated-count", "0")),
    Case(workload: "g-set", fault: "correct", verdict: "valid"),
    Case(workload: "g-set", fault: "lose-value", verdict: "invalid", invalid: ["lost"]),
    Case(workload: "g-counter", fault: "correct", verdict: "valid"),
    Case(
      workload: "g-counter", fault: "lose-add", verdict: "invalid", invalid: ["wrong-final-read"]),
    Case(
      workload: "g-counter", fault: "add-twice", verdict: "invalid", invalid: ["wrong-final-read"]
    ),
    Case(
      workload: "g-counter", fault: "stale-counter", verdict: "invalid",
      invalid: ["wrong-final-read"], tolerated: ["not-converged"]),
    Case(workload: "pn-counter", fault: "correct", verdict: "valid"),
  ])
  func aFaultGetsItsVerdict(expected: Case) throws {
    let run = try JudgedRun(expected.workload, expected.fault)
    #expect(run.errors == "")
    #expect(run.verdict == expected.verdict)
    #expect(run.status == ["valid": 0, "invalid": 1, "unknown": 2][expected.verdict])
    #expect(run.anomalies("invalid") == expected.invalid)
    // A fault may show in other ways too; a node without one shows nothing.
    #expect(run.anomalies("beyond").isSuperset(of: expected.tolerated))
    if expected.fault == "correct" { #expect(run.anomalies("beyond").isEmpty) }
    if let figure = expected.figure { #expect(run.figures[figure.name] == figure.value) }
  }

  /// Jepsen's checker considers a value lost if the last read to begin lacks it.
  ///
  /// That read goes to n2 if all nodes have equally many clients, and to n1 if there are two clients.
  @Test func whetherAMissingValueIsLostDependsOnTheLastRead() throws {
    let run = try JudgedRun("broadcast", "never-on-one", concurrency: "2")
    #expect(run.verdict == "invalid" && run.anomalies("invalid") == ["lost"])
  }

  @Test func anomaliesThatMaelstromIgnoresInvalidateAStrictRun() throws {
    let run = try JudgedRun("broadcast", "list-twice", ["--strict"])
    #expect(run.status == 1 && run.verdict == "invalid")
  }

  @Test func aNodeThatRejectsTheTopologyIsReported() throws {
    let result = try StressProcess.run([
      "-w", "broadcast", "--bin", StressProcess.product("maelstrom-challenges"), "--args", "echo",
      "--count", "10",
    ])
    #expect(result.status == 2)
    #expect(
      result.errors.hasPrefix("stress: n0 did not answer topology with a valid topology_ok to c1: ")
    )
  }
}
