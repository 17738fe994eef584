import Foundation
import TestSupport
import Testing

@testable import MKCluster
@testable import MKDriving

/// Starting a user's script, and the commands that the bench suggests, which are run in a shell.
@Suite(.waiting) struct SuggestedCommandTests {
  private let folder: TemporaryFolder
  private let script: String

  init() throws {
    folder = try TemporaryFolder()
    script = try String(
      contentsOfFile: StressProcess.fixture("../../Examples/Python/echo.py"), encoding: .utf8)
  }

  /// Runs a command with the bench in its PATH, and Python if it is installed.
  private func shell(_ command: String) throws -> (status: Int32, output: String) {
    let python = URL(fileURLWithPath: Python.path).deletingLastPathComponent().path
    let path = Python.isInstalled ? "'\(python)':$PATH" : "$PATH"
    return try StressProcess.shell("PATH=${0%/*}:\(path); \(command)", in: folder.path)
  }

  /// Creates a file through another process.
  ///
  /// A file that is open for writing cannot be executed, and a child that another test is starting may hold a
  /// descriptor of this process for a while.
  private func write(_ bytes: some Sequence<UInt8>, to name: String, mode: mode_t = 0o755) throws {
    try Data(bytes).write(to: URL(fileURLWithPath: "\(folder.path)/contents"))
    try #require(shell("install -m \(String(mode, radix: 8)) contents '\(name)'").status == 0)
  }

  /// Runs each command that an error suggests on an indented line.
  private func followSuggestions(of command: String, after setup: String = ":") throws {
    let refusal = try shell("\(setup); \(command)")
    let suggestions = refusal.output.split(separator: "\n").filter { $0.hasPrefix("  ") }
    #expect(refusal.status > 1 && !suggestions.isEmpty, "\(refusal)")
    for suggestion in suggestions {
      let run = try shell("\(setup); \(suggestion)")
      #expect(run.status == 0, "\(suggestion): \(run.output)")
    }
  }

  @Test(arguments: Effort.cases(["Echo --count 1", "5 --count 100", "5A --count 100"]))
  func theCorrectedCommandLineWorks(line: String) throws {
    try followSuggestions(of: "stress \(line) --seed 1 --time-limit 60")
  }

  @Test(
    .needsPython,
    arguments: Effort.cases([
      "1 --count 1 node.py", "1 --count 1 'my node'", "1 --count 1 plain.py", "1 --count 1 crlf.py",
      "1 --count 1 python3 node.py", "1 --count 1 --bin 'python3 node.py'",
      "echo --count 1 node.py", "--count 1 --bin ./node.py 1",
    ]))
  func theCorrectedCommandLineStartsAScript(line: String) throws {
    try write(script.utf8, to: "node.py")
    try write(script.utf8, to: "my node", mode: 0o644)
    try write(script.drop { $0 != "\n" }.utf8, to: "plain.py", mode: 0o644)
    try write(script.replacing("\n", with: "\r\n").utf8, to: "crlf.py")
    try followSuggestions(of: "stress \(line) --seed 1 --time-limit 60")
  }

  @Test(.needsPython) func aChallengeStartsThePythonOfAVirtualEnvironment() throws {
    try write("import installed_module\n\(script)".utf8, to: "node.py")
    let created = try shell(
      """
      python3 -m venv --without-pip .venv &&
        touch "$(.venv/bin/python -c 'import site; print(site.getsitepackages()[0])')/installed_module.py"
      """)
    try #require(created.status == 0, "\(created)")
    try followSuggestions(
      of: "stress 1 --count 1 --bin 'python3 node.py'", after: ". .venv/bin/activate")
  }

  @Test(.needsPython) func theCommandsAfterARunWork() throws {
    try write(script.utf8, to: "my node", mode: 0o644)
    let refusal = try shell("stress 1 --bin 'my node'").output
    #expect(try shell(String(#require(refusal.firstMatch(of: #/run (chmod.*)/#)).1)).status == 0)
    let passed = try shell("stress 1 --bin 'my node' --json r.json --report r.html").output
    let hunt = try #require(passed.firstMatch(of: #/miss: (.*)/#), "\(passed)").1
    #expect(try shell("\(hunt) --time-limit 1").output.contains("trial"))
    let command = try #require((try result()["run"] as? [String: Any])?["command"] as? String)
    let challenge = try result()["challenge"] as? [String: Any]
    #expect(challenge?["name"] as? String == "1" && challenge?["passed"] as? Bool == true)
    #expect(try shell("cat r.html").output.contains(#"success">Challenge 1 is passed."#))
    #expect(try shell("\(command) --count 1").status == 0 && result()["challenge"] is NSNull)
  }

  @Test(.needsPython) func theCommandsAfterShrinkingWork() throws {
    try write(script.replacing(#"body["echo"]"#, with: #""wrong""#).utf8, to: "my node")
    let output = try shell("stress -w echo --count 2 --shrink --bin 'my node'").output
    let commands = output.split(separator: "\n").filter { $0.contains(" smallest-") }
    let runs = try commands.map { try shell(String($0)) }
    #expect(runs.map(\.status) == [1, 0] && runs.allSatisfy { $0.output.contains("wrong") })
  }

  @Test func aChangedChallengeIsNotPassedInTheResult() throws {
    #expect(try shell("stress 1 --count 1 --json r.json").status == 0)
    let challenge = try #require(try result()["challenge"] as? [String: Any])
    #expect(challenge["passed"] as? Bool == false && challenge["outcome"] as? String == "changed")
    #expect(challenge["changed_options"] as? [String] == ["--count"])
  }

  @Test func theManualListsEveryMemberOfTheResultAndEveryProtocolViolation() throws {
    #expect(try shell("stress 1 --count 1 --json r.json").status == 0)
    let manual = try String(
      contentsOfFile: StressProcess.fixture("../../docs/bench.md"), encoding: .utf8)
    let names = try result().keys + (ProtocolViolationKind.all + [.foreignKey]).map(\.name)
    #expect(names.filter { !manual.contains("`\($0)`") } == [])
  }

  private func result() throws -> [String: Any] {
    let data = try #require(FileManager.default.contents(atPath: folder.path + "/r.json"))
    return try #require(try JSONSerialization.jsonObject(with: data) as? [String: Any])
  }

  @Test(
    arguments: ["/usr/bin/env python3", "/bin/sh", "/bin/sh -e", " /usr/bin/env sh"],
    [
      ("", "\r\n", "Windows line endings"), ("\u{FEFF}", "\n", "byte-order mark"),
      ("\u{FEFF}", "\r\n", "CRLF"),
    ])
  func aDamagedShebangLineIsNamed(interpreter: String, damage: (String, String, String)) throws {
    let (mark, newline, phrase) = damage
    try write("\(mark)#!\(interpreter)\(newline)exit 1\(newline)".utf8, to: "node")
    let run = try shell("stress 1 --bin ./node")
    #expect(run.status == 2 && run.output.contains(phrase), "\(run)")
    #expect(!run.output.contains("no shebang"))
  }

  @Test func aScriptInUTF16IsNamed() throws {
    try write([0xFF, 0xFE] + script.utf8.flatMap { [$0, 0] }, to: "node")
    let run = try shell("stress 1 --bin ./node")
    #expect(run.output.contains("byte-order mark of UTF-16"), "\(run)")
  }
}
