import Foundation
import TestSupport
import Testing

/// The command with a standard output that does not take all of its text.
@Suite(.waiting) struct StandardOutputTests {
  private static let run = "--count 100 --time-limit 60"
  private static let fullDisk =
    "stress: standard output cannot be written: No space left on device\n"

  private let folder: TemporaryFolder

  init() throws { folder = try TemporaryFolder() }

  /// Runs a shell command, and returns its output without the progress lines.
  private func shell(_ command: String) throws -> (status: Int32, output: String) {
    let result = try StressProcess.shell(command, in: folder.path)
    let lines = result.output.split(separator: "\n").filter { !$0.hasPrefix(" ") }
    return (result.status, lines.map { $0 + "\n" }.joined())
  }

  private func recordedStatus() throws -> Int? {
    let data = try Data(contentsOf: URL(fileURLWithPath: folder.path + "/result"))
    return try (JSONSerialization.jsonObject(with: data) as? [String: Any])?["exit_status"] as? Int
  }

  @Test(arguments: [run, "1 --count 1 --time-limit 60", "hunt 1 --time-limit 0.1"])
  func aFullDiskIsReportedOnceAndTheResultFileHasTheStatus(line: String) throws {
    let result = try shell(#""$0" \#(line) --json result >/dev/full"#)
    #expect(result.status == 2 && result.output == Self.fullDisk, "\(result)")
    #expect(try recordedStatus() == 2)
  }

  @Test(arguments: [
    "--help", "--version", "explain --help", "compare result result", "--replay replay",
    "all --count 1 --bin /bin/true",
  ])
  func everyCommandReportsAFullDisk(line: String) throws {
    let request = #"{"src":"c1","dest":"n0","body":{"type":"send","key":"k","msg":1}}"#
    let result = try shell(
      #"""
      printf '%s\n' '{"options":[]}' '\#(request)' >replay
      "$0" \#(Self.run) --json result &>/dev/null; "$0" \#(line) >/dev/full
      """#)
    #expect(result.status == 2 && result.output == Self.fullDisk, "\(result)")
  }

  /// The limit is 1,024 bytes, so the file takes nothing, or only the beginning.
  @Test(arguments: [1024, 1000]) func theFileSizeLimitIsReported(byteCount: Int) throws {
    let result = try shell(
      #"head -c \#(byteCount) /dev/zero >file; ulimit -f 1; "$0" \#(Self.run) >>file"#)
    let message = "stress: standard output cannot be written: File too large\n"
    #expect(result.status == 2 && result.output == message, "\(result)")
  }

  @Test func aFailureKeepsItsStatus() throws {
    let failed = try shell(#""$0" \#(Self.run) --assert 'rate<0' --json result >/dev/full"#)
    #expect(failed.status == 1 && failed.output == Self.fullDisk, "\(failed)")
    #expect(try recordedStatus() == 1)
    let store = StressProcess.fixture("Stores/duplicate-offset")
    let explained = try shell(#""$0" explain '\#(store)' >/dev/full"#)
    #expect(explained.status == 1 && explained.output == Self.fullDisk, "\(explained)")
  }

  /// Descriptor 4 is a pipe whose reader has closed it.
  @Test(arguments: [">&4", ">&-", "--quiet >/dev/full"])
  func outputThatIsNotWantedIsNotMissed(ending: String) throws {
    let result = try shell(#"mkfifo pipe; exec 3<>pipe 4>pipe 3<&-; "$0" \#(Self.run) \#(ending)"#)
    #expect(result.status == 0 && result.output.isEmpty, "\(result)")
  }

  @Test(.needsPython) func aClosedTerminalIsNotAnError() throws {
    let script = """
      import os, sys
      reader, terminal = os.openpty()
      os.dup2(terminal, 1)
      os.close(reader)
      os.execv(sys.argv[1], sys.argv[1:])
      """
    let result = try shell(#"python3 -c '\#(script)' "$0" \#(Self.run) --json result"#)
    #expect(result.status == 0 && result.output.isEmpty, "\(result)")
    #expect(try recordedStatus() == 0)
  }

  /// The pipe is full at first, and is read only once the bench has exited or waits for it.
  @Test func aNonBlockingPipeGetsAllOfTheText() throws {
    let (process, pipe) = (Process(), Pipe())
    let descriptor = pipe.fileHandleForWriting.fileDescriptor
    try #require(fcntl(descriptor, F_SETFL, O_NONBLOCK) == 0)
    let filler = [UInt8](repeating: UInt8(ascii: "."), count: 4096)
    while write(descriptor, filler, filler.count) > 0 {}
    process.executableURL = URL(fileURLWithPath: StressProcess.product("stress"))
    process.arguments = ["--help"]
    process.standardOutput = pipe
    try process.run()
    let path = "/proc/\(process.processIdentifier)/stat"
    func isAsleep() -> Bool {
      (try? String(contentsOfFile: path, encoding: .utf8))?.contains("(stress) S") == true
    }
    #expect(eventually { !process.isRunning || isAsleep() })
    let bytes = try pipe.fileHandleForReading.readToEnd() ?? Data()
    process.waitUntilExit()
    let text = String(decoding: bytes.drop { $0 == filler[0] }, as: UTF8.self)
    #expect(process.terminationStatus == 0)
    #expect(try text == StressProcess.run(["--help"]).output)
  }
}
