import Foundation
import TestSupport
import Testing

/// End-to-end runs of the echo workload.
@Suite(.waiting) struct EchoEndToEndTests {
  /// Runs the workload against a node with a fault.
  private func run(_ fault: String, _ words: [String] = []) throws -> StressProcess.Result {
    try StressProcess.run(
      [
        "-w", "echo", "--bin", StressProcess.product("FaultyNode"), "--args", fault, "--count",
        "1000", "--concurrency", "10", "--seed", "1",
      ] + words)
  }

  @Test func aNodeThatEchoesIsValid() throws {
    let result = try run("correct", ["--json", "/dev/stdout", "--quiet"])
    #expect(result.status == 0 && result.errors == "")
    let document = try result.document()
    let run = try #require(document["run"] as? [String: Any])
    #expect(run["workload"] as? String == "echo")
    #expect(run["key_count"] == nil && run["concurrency"] as? Int == 10)
    #expect(run["final_phase"] is NSNull)
    let operations = try #require(document["operations"] as? [String: [String: Any]])
    #expect(operations["echo"]?["ok"] as? Int == 1000)
    #expect(operations["send"] == nil)
  }

  @Test(arguments: [
    ("echo-other", "wrong-echo", "and was answered with another value"),
    ("refuse", "no-echo", "and was refused"),
  ])
  func aNodeThatDoesNotEchoIsInvalid(fault: String, kind: String, text: String) throws {
    let result = try run(fault)
    #expect(result.status == 1)
    #expect(result.output.contains("\(kind), "))
    #expect(result.output.contains(text))
    // One in fifty; sometimes the previous value is equal by chance.
    let count = kind == "wrong-echo" ? 17...20 : 20...20
    #expect(
      count.contains {
        result.output.hasSuffix("\ninvalid\n  Rules were broken: \(kind) (\($0)).\n")
      })
  }

  /// Maelstrom does not look at operations whose outcome is unknown.
  @Test func aMalformedReplyInvalidatesAStrictRun() throws {
    let result = try run("extra-key", ["--strict"])
    #expect(result.status == 1)
    #expect(result.output.contains("no-echo, 20 times"))
    #expect(result.output.contains("and got something else"))
  }

  @Test(arguments: [
    (["--payload", "int"], "--payload is an option of kafka, not of echo"),
    (["--assert", "send.p99<1s"], "--assert \"send.p99<1s\": echo has no send operation"),
  ])
  func optionsOfOtherWorkloadsAreRefused(words: [String], message: String) throws {
    let result = try StressProcess.run(["-w", "echo", "--bin", "x"] + words)
    #expect(result.status == 64 && result.errors == "stress: \(message)\n")
  }

  @Test func theDefaultNodeRunsWithoutBin() throws {
    let result = try StressProcess.run(["--workload", "echo", "--count", "500"])
    // A run of more than a second reports its progress.
    let errors = result.errors.split(separator: "\n").filter { !$0.contains(" ops/s ") }
    #expect(result.status == 0 && errors == [])
    #expect(result.output.hasPrefix("maelstrom-challenges   100 clients"))
  }
}
