import Foundation
import MKLibc
import TestSupport
import Testing

@testable import MKCluster
@testable import MKPlatform

@Suite(.waiting) struct NodeProcessTests {
  private func shell(
    _ script: String, _ standardError: NodeStandardError = .shownOnExit
  ) throws -> NodeProcess {
    try NodeProcess(
      program: "/bin/sh", arguments: ["-c", script], standardError: standardError)
  }

  /// Waits for some bytes, or for the end of the stream.
  private func read(_ descriptor: Int32) -> String {
    var bytes = [UInt8](repeating: 0, count: 4096)
    var count = 0
    let hasRead = eventually {
      count = Foundation.read(descriptor, &bytes, bytes.count)
      return count >= 0
    }
    return hasRead ? String(decoding: bytes[..<count], as: UTF8.self) : "nothing came"
  }

  @Test func aPausedNodeWritesNothingUntilItIsResumed() throws {
    var node = try shell("while read -r line; do echo \"$line\"; done")
    func send(_ text: String) {
      _ = Array(text.utf8).withUnsafeBytes { write(node.input, $0.baseAddress, $0.count) }
    }
    send("one\n")
    #expect(read(node.output) == "one\n")
    node.pause()
    send("two\n")
    var ready = pollfd(fd: node.output, events: Int16(POLLIN), revents: 0)
    #expect(poll(&ready, 1, 300) == 0)
    node.resume()
    #expect(read(node.output) == "two\n")
    node.pause()
    #expect(node.end().cause == .signal(SIGKILL))
  }

  @Test func theStandardStreamsArePipes() throws {
    var node = try shell("read line; echo \"got $line\"; echo oops >&2; sleep 100")
    _ = Array("hello\n".utf8).withUnsafeBytes { write(node.input, $0.baseAddress, $0.count) }
    #expect(read(node.output) == "got hello\n")
    let descriptor = node.errors
    let errors = try #require(descriptor)
    #expect(read(errors) == "oops\n")
    let early = node.endingIfAny()
    #expect(early == nil)
    let ending = node.end()
    #expect(ending.cause == .signal(SIGKILL))
    #expect(ending.usage.peakMemoryByteCount ?? 0 > 100_000)
    let again = node.end()
    #expect(again == ending)
  }

  @Test func standardErrorCanGoToAFile() throws {
    let path = NSTemporaryDirectory() + "stress-\(UUID().uuidString).log"
    defer { unlink(path) }
    let node = try shell("echo complaint >&2; echo done; sleep 100", .file(path))
    #expect(node.errors == nil)
    #expect(read(node.output) == "done\n")
    #expect(try String(contentsOfFile: path, encoding: .utf8) == "complaint\n")
  }

  @Test func theNodeLeadsItsOwnGroupAndDiesOfAClosedPipe() throws {
    signal(SIGPIPE, SIG_IGN)
    let node = try shell("sleep 100")
    #expect(getpgid(node.processID) == node.processID)
    let ignored = try String(contentsOfFile: "/proc/\(node.processID)/status", encoding: .utf8)
      .split(separator: "\n").first { $0.hasPrefix("SigIgn:") }
    let mask = UInt64(ignored?.split(separator: "\t").last ?? "", radix: 16)
    #expect(try #require(mask) & (1 << UInt64(SIGPIPE - 1)) == 0)
  }

  /// Wrappers around a program that prints its process id and then echoes its input.
  ///
  /// The first keeps it in the node's group; the others give it a group or a session of its own.
  @Test(arguments: ["", "timeout 100", "setsid", "timeout 100 setsid"])
  func signalsAndFiguresReachAProgramBehindAWrapper(wrapper: String) throws {
    let program = #"x=$(head -c 20000000 /dev/zero | tr "\0" x); echo $$; cat"#
    var node = try shell("\(wrapper) sh -c '\(program); sleep 100'; sleep 100")
    let child = try #require(pid_t(read(node.output).dropLast()))
    func isStopped() -> Bool {
      (try? String(contentsOfFile: "/proc/\(child)/stat", encoding: .utf8))?.contains(") T ")
        == true
    }
    // Wait until `cat` runs: a shell whose child is stopped between vfork and exec never reaches state T.
    _ = write(node.input, "\n", 1)
    #expect(read(node.output) == "\n")
    node.pause()
    #expect(eventually(isStopped))
    node.resume()
    #expect(eventually { !isStopped() })
    let peak = node.end().usage.peakMemoryByteCount
    #expect(peak ?? 0 > 20_000_000)
    // A zombie has no memory figure.
    #expect(eventually { ProcessStatus.peakMemoryByteCount(of: child) == nil })
  }

  @Test func anOrphanedProcessIsKilledWithTheNode() throws {
    var node = try shell("setsid sh -c 'echo $$; exec sleep 100' & read line")
    let child = try #require(pid_t(read(node.output).dropLast()))
    node.trackProcesses(in: ProcessTable())
    _ = write(node.input, "\n", 1)
    #expect(eventually { node.endingIfAny() != nil })
    #expect(eventually { ProcessStatus.peakMemoryByteCount(of: child) == nil })
  }

  @Test func aNodeIsWorkingIfOneOfItsProcessesIs() throws {
    let idle = try shell("sleep 100 & echo; wait")
    _ = read(idle.output)
    // Its child may take a moment to fall asleep.
    #expect(eventually { !idle.isWorking(in: ProcessTable()) })
    let busy = try shell("(while :; do :; done) & echo; wait")
    _ = read(busy.output)
    let isWorking = busy.isWorking(in: ProcessTable())
    #expect(isWorking)
  }

  @Test func childProcessesAreKilledWhenTheNodeExits() throws {
    var node = try shell("sleep 100 & exit 3")
    #expect(eventually { node.endingIfAny() != nil })
    let ending = node.endingIfAny()
    let hasEnded = node.hasEnded
    #expect(ending?.cause == .exit(status: 3) && hasEnded)
    // No process holds the write end of the pipe any more.
    #expect(read(node.output) == "")
  }

  @Test func thePeakMemoryExcludesTheBench() throws {
    // More than a shell needs, all of it touched.
    let block = [UInt8](repeating: 1, count: 100_000_000)
    // The shell waits by itself: during an exec its peak memory would be next to nothing.
    var node = try shell("echo done; read -r line")
    #expect(read(node.output) == "done\n")
    #expect(block[block.count / 2] == 1)
    let ending = node.end()
    let peak = try #require(ending.usage.peakMemoryByteCount)
    #expect(peak > 100_000 && peak < 50_000_000)
  }

  @Test func theProcessorTimeIncludesChildProcesses() throws {
    var node = try shell("(while :; do :; done) & wait")
    #expect(eventually { node.processorSeconds(in: ProcessTable()) ?? 0 >= 0.1 })
    let usage = node.end().usage
    #expect(usage.userSeconds + usage.systemSeconds > 0.05)
  }

  /// Java, and therefore Maelstrom, does the same.
  @Test func theShellRunsAScriptThatNamesNoInterpreter() throws {
    let path = NSTemporaryDirectory() + "stress-\(UUID().uuidString)"
    defer { unlink(path) }
    // Another process writes it. Children of this one would inherit the open file, which then cannot be run.
    func write(_ format: String) throws {
      let writer = try shell("printf '\(format)' > '\(path)'; chmod +x '\(path)'; echo done")
      #expect(read(writer.output) == "done\n")
    }
    try write(#"echo "$1""#)
    let node = try NodeProcess(program: path, arguments: ["hello"], standardError: .forwarded)
    #expect(read(node.output) == "hello\n")
    try write(#"\177ELF\0\0\0\0"#)
    #expect(throws: SystemError(call: "posix_spawn \(path)", number: ENOEXEC)) {
      _ = try NodeProcess(program: path, arguments: [], standardError: .forwarded)
    }
  }

  @Test func aMissingProgramIsNamedInTheError() {
    #expect(throws: SystemError(call: "posix_spawn /no/such/node", number: ENOENT)) {
      _ = try NodeProcess(
        program: "/no/such/node", arguments: [], standardError: .shownOnExit)
    }
  }
}
