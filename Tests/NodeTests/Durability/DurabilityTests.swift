import Foundation
import TestSupport
import Testing

/// With `--data-dir`, everything that a node has acknowledged survives a restart, and it
/// acknowledges nothing that it cannot persist.
///
/// Method: the real binary is stopped and restarted, and compared with an in-process node that
/// keeps running.
@Suite(.waiting) struct DurabilityTests {
  private let directory: TemporaryFolder
  private var file: URL { URL(fileURLWithPath: directory.path + "/n0/0000000001.journal") }

  init() throws { directory = try TemporaryFolder() }

  private func start(_ arguments: [String] = []) throws -> NodeProcess {
    try NodeProcess(["--data-dir", directory.path] + arguments).initialized()
  }

  /// Covers both thread counts, reads of various sizes, and every sync policy.
  @Test(arguments: ["always", "never", "0.01"], [1, 2])
  func acknowledgedRequestsSurviveAKill(sync: String, threadCount: Int) throws {
    let arguments = ["--sync", sync, "--threads", "\(threadCount)"]
    var traffic = Traffic(SeededGenerator(), wildPercentage: 5)
    var twin = NodeInProcess.initialized()
    for _ in 0..<3 {
      let node = try start(arguments)
      for byteCount in [10, 40_000, 2_000, traffic.random.pick([10, 80_000])] {
        let text = traffic.text(byteCount: byteCount)
        try node.expect(text, twin.replies(to: text))
      }
      try node.crash()
    }
    let node = try start(arguments)
    for key in Traffic.keys.map(NaiveNode.quoted) {
      let text = [Turn.poll("{\(key):0}", gives: ""), .list("[\(key)]", gives: "")].requests
      try node.expect(text, twin.replies(to: text))
    }
    try node.end()
  }

  @Test func recoveryIsReportedAndACleanShutdownLeavesNoTornTail() throws {
    for (count, records) in ["0 records", "1 record", "2 records"].enumerated() {
      let node = try start()
      try node.expect([.send("\"x\"", at: count)])
      let errors = try node.end()
      #expect(errors.contains("n0 recovered \(records) and 0 commits from \(directory.path)"))
      #expect(!errors.contains("truncated"))
    }
  }

  @Test func aTornTailIsTruncatedAndReportedEvenIfQuiet() throws {
    var node = try start()
    try node.expect([.send("1", at: 0)])
    try node.crash()
    try (Data(contentsOf: file) + Data("half a frame".utf8)).write(to: file)
    node = try start(["--quiet"])
    try node.expect([.poll(records: "[0,1]")])
    let errors = try node.end()
    #expect(errors.contains("incomplete write of 12 bytes") && errors.contains(file.path))
  }

  @Test(arguments: ["always", "never"])
  func aZeroedLastSectorAfterACleanExitIsRefused(sync: String) throws {
    let node = try start(["--sync", sync])
    for turn in [Turn].sends(at: 0..<20) { try node.expect([turn]) }
    try node.end()
    var bytes = try Data(contentsOf: file)
    bytes.resetBytes(in: (bytes.count - 1) / 512 * 512..<bytes.count)
    try bytes.write(to: file)
    #expect(try problem(directory.path).contains("\(bytes.count) bytes were durable"))
    try NodeProcess(["--inspect", directory.path]).expectExit(1)
    #expect(try Data(contentsOf: file) == bytes)
  }

  @Test(arguments: [[], ["n1"]])
  func aCommitThatChangesNothingIsNotJournaled(peers: [String]) throws {
    let node = try NodeProcess(["--data-dir", directory.path]).initialized(peers: peers)
    func commit(_ offset: Int) throws -> Int {
      try node.write(Turn.commit(#"{"k":\#(offset)}"#).requestLine())
      while try !node.readLine().contains("commit_offsets_ok") {}
      return try Data(contentsOf: file).count
    }
    let size = try commit(5)
    #expect(try [commit(5), commit(4)] == [size, size])
    #expect(try commit(6) > size)
  }

  /// The first commit cannot be written, so its repetition, which needs no write, must not be answered.
  @Test(arguments: [0, 600])
  func aRepeatedCommitWaitsForTheFirstOne(requestsBetween: Int) throws {
    let node = try start()
    try FileManager.default.removeItem(at: file)
    let commit = Turn.commit(#"{"k":5}"#)
    try? node.write(([commit] + .emptyPolls(requestsBetween) + [commit]).requests)
    #expect(try node.readToEnd().isEmpty)
    try node.expectExit(1)
  }

  @Test(arguments: ["always", "never", "0.01"], [true, false])
  func aRemovedDirectoryIsDetectedAtTheNextWriteOrAtShutdown(sync: String, sends: Bool) throws {
    let node = try start(["--sync", sync, "--quiet"])
    try FileManager.default.removeItem(atPath: directory.path)
    if sends { try node.write(Turn.send("1", at: 0).requestLine()) } else { node.closeInput() }
    #expect(try node.readToEnd().isEmpty)
    #expect(
      try node.expectExit(1).contains("\(file.path): the file was removed, replaced or changed"))
  }

  // MARK: Standard streams

  @Test(arguments: [(NodeProcess.End.closed, NodeProcess.End.pipe), (.pipe, .closed)])
  func noReplyAndNoMessageIsWrittenToAJournal(
    _ output: NodeProcess.End, _ errors: NodeProcess.End
  ) throws {
    let node = try NodeProcess(["--data-dir", directory.path], output: output, errors: errors)
    try node.write(initLine() + "\n")
    _ = try? node.write("no request\n")
    node.closeInput()
    if case .closed = output { try node.expectExit(1) } else { try node.expectExit(0) }
    for name in ["lock", "0000000001.journal"] {
      let file = try Data(contentsOf: URL(fileURLWithPath: "\(directory.path)/n0/\(name)"))
      #expect(file.range(of: Data("init_ok".utf8)) == nil)
      #expect(file.range(of: Data("no request".utf8)) == nil)
    }
  }

  // MARK: Failures to open

  private func problem(_ path: String, peers: [String] = []) throws -> String {
    try NodeProcess(["--data-dir", path]).failureAtInit(peers: peers)
  }

  @Test func aMissingDirectoryIsReported() throws {
    let path = directory.path + "/missing"
    #expect(
      try problem(path).contains(
        "the journal in \(path) cannot be used: cannot use the directory \(path): No such file"))
  }

  @Test func aFatalErrorIsPrintedEvenIfQuietAndWithoutControlCharacters() throws {
    let node = try NodeProcess(["--quiet", "--data-dir", directory.path + "/\u{1B}[2J\n"])
    let message = try node.failureAtInit()
    #expect(message.contains(#"/\u001b[2J\n cannot be used"#))
    #expect(message.unicodeScalars.count { $0.value < 0x20 } == 1)
  }

  @Test func theNameOfANodeIsEscapedInLogLinesAndInspections() throws {
    let node = try NodeProcess(["--data-dir", directory.path])
    try node.exchange(
      #"{"src":"c","dest":"n","body":{"type":"init","node_id":"\u001b\n","node_ids":["\u001b\n"]}}"#
        .utf8)
    #expect(try node.expectExit(0).contains(#"\u001b\n recovered 0 records"#))
    #expect(
      try NodeProcess(["--inspect", directory.path]).readLines()[0].hasSuffix(#"of \u001b\n"#))
  }

  @Test func aFileInsteadOfTheDirectoryIsReported() throws {
    let path = directory.path + "/file"
    try Data().write(to: URL(fileURLWithPath: path))
    #expect(try problem(path).contains("cannot use the directory \(path): Not a directory"))
  }

  @Test(.enabled(if: geteuid() != 0, "root may write anywhere"))
  func aReadOnlyDirectoryIsReported() throws {
    chmod(directory.path, 0o500)
    defer { chmod(directory.path, 0o700) }
    let path = directory.path
    #expect(
      try problem(path).contains("cannot create the directory \(path)/n0: Permission denied"))
  }

  /// The tunable reserves thread-local storage, as a C library with large thread-local variables does.
  @Test func thePeriodicSyncStartsIfThreadLocalDataExceedsItsStack() throws {
    let node = try NodeProcess(
      ["--data-dir", directory.path, "--sync", "0.1"],
      environment: ["GLIBC_TUNABLES": "glibc.rtld.optional_static_tls=\(2 << 20)"])
    try node.initialized().expect([.send("1", at: 0)])
    #expect(try node.threadCount() == 2)
    try node.end()
  }

  @Test func aDirectoryThatAnotherProcessHasLockedIsReported() throws {
    let node = try start()
    #expect(
      try problem(directory.path).contains("another process holds \(directory.path)/n0/lock"))
    // The first process is unaffected, and another node has its own directory.
    try node.expect([.send("1", at: 0)])
    try NodeProcess(["--data-dir", directory.path]).initialized("n1").end()
  }

  @Test func theJournalOfADifferentClusterIsRefused() throws {
    try start().end()
    let errors = try problem(directory.path, peers: ["n1"])
    #expect(
      errors.contains(#"cannot be used: it was written in the cluster n0, but "init" names n0, n1"#)
    )
  }

  /// Flips one bit in every fifth byte; the corrupt data must never be served.
  @Test func corruptDataIsRefusedOrTruncatedAndNeverServed() throws {
    var node = try start()
    for offset in 0..<3 { try node.expect([.send("\"value \(offset)\"", at: offset)]) }
    try node.crash()
    let intact = try Data(contentsOf: file)
    let poll = Turn.poll(records: #"[0,"value 0"],[1,"value 1"]"#)
    var refusedCount = 0
    var random = SeededGenerator()
    for position in intact.indices where position % 5 == 0 {
      var bytes = intact
      bytes[position] ^= UInt8(1) << UInt8.random(in: 0..<8, using: &random)
      // A node that starts records a new end of the journal, so each case needs an empty folder.
      let folder = file.deletingLastPathComponent()
      try FileManager.default.removeItem(at: folder)
      try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: false)
      try bytes.write(to: file)
      node = try NodeProcess(["--data-dir", directory.path])
      let replies = try node.exchange("\(initLine())\n\(poll.requestLine())".utf8)
      if replies.isEmpty {
        refusedCount += 1
        #expect(try node.expectExit(1).contains("0000000001.journal"))
      } else {
        // Only the last frame has no later frame to prove that it was durable.
        expectSame(replies, [initReply, poll.replyLine()])
        #expect(try node.end().contains("truncated an incomplete write"))
      }
    }
    #expect(refusedCount > intact.count / 10)
  }

  // MARK: Failures to persist

  /// Sends records until the node fails; returns how many it acknowledged, and its stderr.
  private func fill(_ node: NodeProcess) throws -> (answered: Int, errors: String) {
    var count = 0
    while count < 10_000 {
      let sends = (count..<count + 7).map { Turn.send(letters(500), at: $0) }
      try? node.write(sends.requests)
      let replies = sends.compactMap { _ in try? node.readLine() }
      expectSame(replies, Array(sends.replies.prefix(replies.count)))
      count += replies.count
      if replies.count < sends.count { break }
    }
    #expect((1..<10_000).contains(count))
    return (count, try node.expectExit(1))
  }

  @Test(arguments: ["always", "never"])
  func aFileSizeLimitEndsTheNodeBeforeItAnswers(sync: String) throws {
    let node = try NodeProcess(
      ["--data-dir", directory.path, "--sync", sync], limit: "-f 50")
    let (answeredCount, errors) = try fill(node.initialized())
    #expect(
      errors.contains("cannot persist the latest requests: cannot write to \(directory.path)/n0/"))
    #expect(errors.contains("File too large"))
    try start().expect([.send("1", at: answeredCount)])
  }

  @Test func aFullDiskEndsTheNodeBeforeItAnswers() throws {
    func run(_ program: String, _ arguments: String...) throws -> Bool {
      let process = Process()
      process.executableURL = URL(fileURLWithPath: "/bin/\(program)")
      process.arguments = arguments + [directory.path]
      process.standardError = FileHandle.nullDevice
      try process.run()
      process.waitUntilExit()
      return process.terminationStatus == 0
    }
    guard geteuid() == 0, (try? run("mount", "-t", "tmpfs", "-o", "size=64k", "tmpfs")) == true
    else {
      print("aFullDiskEndsTheNodeBeforeItAnswers: skipped, because mounting is not permitted")
      return
    }
    defer { _ = try? run("umount", "--lazy") }
    let node = try start()
    let (answeredCount, errors) = try fill(node)
    #expect(errors.contains("No space left on device"))
    _ = try run("mount", "-o", "remount,size=1m")
    try start().expect([.send("1", at: answeredCount)])
  }
}
