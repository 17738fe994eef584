import Foundation
import MKPlatform
import Synchronization
import TestSupport
import Testing

/// The real binary, driven through pipes as Maelstrom drives it.
///
/// Every wait gives up after `timeLimit`, so a node that hangs fails one test instead of blocking
/// all. The limit is generous because the machine may be busy.
final class NodeProcess {
  /// A failure to start the node or to communicate with it.
  enum Failure: Error {
    case notStarted(Int32)
    case timedOut(String)
    case systemCall(String, Int32)
  }

  /// The timeout of every wait, in seconds.
  static let timeLimit = 30.0

  /// What a standard stream of the node is connected to.
  enum End {
    /// A pipe to the test process.
    case pipe
    /// A pipe whose end in the node is non-blocking.
    case nonblockingPipe
    /// One end of a socket pair.
    case socket
    /// The path of a file, which is read or overwritten.
    case file(String)
    /// None: the descriptor is closed.
    case closed
  }

  /// The signals that the node inherits as blocked or ignored.
  struct Inheritance: Sendable {
    var blocked: [Int32] = []
    var ignored: [Int32] = []
  }

  let id: pid_t
  /// The descriptor to which requests are written, or -1 if it is closed.
  private(set) var input: Int32 = -1
  /// The descriptor from which replies are read, or -1 if it is closed.
  private(set) var output: Int32 = -1
  private var errors: Int32 = -1
  private var hasExited = false
  private var unread: [UInt8] = []
  /// Times the reads of the output from the first signal on.
  private var readerStalls: StallDetector?

  /// Starts the node.
  ///
  /// - Parameter limit: the arguments of the shell's `ulimit`, such as `-f 50`, if any.
  /// - Parameter isAsOnMacOS: whether the node runs under `MacOSImitation`.
  /// - Parameter environment: further variables for the node.
  init(
    _ arguments: [String] = [], input: End = .pipe, output: End = .pipe, errors: End = .pipe,
    inheriting inheritance: Inheritance = Inheritance(), limit: String? = nil,
    workingDirectory: String? = nil, isAsOnMacOS: Bool = false, environment: [String: String] = [:]
  ) throws {
    let imitation = try isAsOnMacOS ? MacOSImitation.environment : [:]
    let variables = [imitation, environment].joined().map { "\($0)=\($1)" }
    let entering = workingDirectory.map { ["/bin/sh", "-c", #"cd "$0" && exec "$@""#, $0] } ?? []
    let command =
      entering + (variables.isEmpty ? [] : ["/usr/bin/env"] + variables)
      + (limit.map {
        ["/bin/sh", "-c", "ulimit \($0) && exec \"$0\" \"$@\"", Self.path]
      } ?? [Self.path])
    // Writing to a node that has exited must not kill the tests. The node gets the default action.
    signal(SIGPIPE, SIG_IGN)
    (id, self.input, self.output, self.errors) = try Self.starting.withLock { _ in
      let (nodeInput, ownInput) = try Self.open(input, isInput: true)
      let (nodeOutput, ownOutput) = try Self.open(output, isInput: false)
      let (nodeErrors, ownErrors) = try Self.open(errors, isInput: false)
      defer {
        close(nodeInput)
        close(nodeOutput)
        close(nodeErrors)
      }
      let id = try Self.spawn(
        command + arguments, [nodeInput, nodeOutput, nodeErrors], inheritance)
      return (id, ownInput, ownOutput, ownErrors)
    }
  }

  /// Serialises the starting of nodes.
  ///
  /// Otherwise, another node could inherit our pipe ends before they are marked close-on-exec.
  private static let starting = Mutex(())

  deinit {
    closeInput()
    closeOutput()
    close(errors)
    if !hasExited {
      kill(id, SIGKILL)
      waitpid(id, nil, 0)
    }
  }

  /// The path of the node's executable, which is next to the test bundle.
  static var path: String {
    let executable = (try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/exe"))
    return URL(fileURLWithPath: executable ?? "").deletingLastPathComponent()
      .appendingPathComponent("maelstrom-kafka").path
  }

  // MARK: Writing

  /// Writes the whole string, which may require the node to read.
  func write(_ text: String) throws {
    let written = try write(Array(text.utf8), until: .now + Self.timeLimit)
    guard written == text.utf8.count else { throw Failure.timedOut("writing") }
  }

  /// Writes as many bytes as the node accepts before a deadline.
  ///
  /// - Returns: the number of bytes written.
  func write(_ bytes: [UInt8], until end: Date) throws -> Int {
    var written = 0
    while written < bytes.count, wait(for: input, POLLOUT, until: end) {
      let count = bytes.withUnsafeBytes {
        Foundation.write(
          input, $0.baseAddress.map { $0 + written }, min(bytes.count - written, 65_536))
      }
      guard count >= 0 || errno == EAGAIN else { throw Failure.systemCall("write", errno) }
      written += max(count, 0)
    }
    return written
  }

  /// Writes a string, and waits until the node has read all of it.
  func feed(_ text: some StringProtocol) throws {
    try write(String(text))
    let end = Date.now + Self.timeLimit
    while true {
      // No event signals that the bytes in a pipe were read.
      guard let count = System.unreadByteCount(input) else {
        throw Failure.systemCall("ioctl", errno)
      }
      if count == 0 { return }
      guard Date.now < end else { throw Failure.timedOut("waiting for the node to read") }
      usleep(200)
    }
  }

  /// Ends the node's input.
  func closeInput() {
    if input >= 0 { close(input) }
    input = -1
  }

  /// Closes the reading end of the node's output.
  func closeOutput() {
    guard output >= 0 else { return }
    let writer = Foundation.open("/proc/self/fd/\(output)", O_WRONLY | O_CLOEXEC)
    close(output)
    output = -1
    guard writer >= 0 else { return }
    // A child that another test is starting may hold the pipe's reading end for a moment.
    _ = wait(for: writer, POLLERR, until: .now + Self.timeLimit)
    close(writer)
  }

  // MARK: Reading

  /// The next line of the node's output, without its line feed.
  func readLine() throws -> String {
    while true {
      if let feed = unread.firstIndex(of: 0x0A) {
        let line = String(decoding: unread[..<feed], as: UTF8.self)
        unread.removeSubrange(...feed)
        return line
      }
      guard let block = readBlock(output, until: .now + Self.timeLimit), !block.isEmpty else {
        throw Failure.timedOut("reading a line")
      }
      unread += block
    }
  }

  /// Returns whether output is available within the timeout.
  func isReadable(within seconds: Double) -> Bool {
    if !unread.isEmpty { return true }
    return wait(for: output, POLLIN, until: .now + seconds)
  }

  /// All output up to its end.
  func readToEnd(pauseMicroseconds: UInt32 = 0) throws -> [UInt8] {
    let end = Date.now + Self.timeLimit
    defer { unread = [] }
    while let block = readBlock(output, until: end) {
      readerStalls?.step()
      guard !block.isEmpty else { return unread }
      unread += block
      usleep(pauseMicroseconds)
    }
    throw Failure.timedOut("reading to the end")
  }

  /// Reads `byteCount` bytes at a time, with pauses, until a deadline or the end of the output.
  ///
  /// - Parameter didRead: called after each read.
  func readSlowly(
    byteCount: Int, pauseMicroseconds: UInt32, until end: Date, didRead: () -> Void = {}
  ) {
    var block = [UInt8](repeating: 0, count: byteCount)
    while Date.now < end, wait(for: output, POLLIN, until: end) {
      let count = max(Foundation.read(output, &block, byteCount), 0)
      readerStalls?.step()
      guard count > 0 else { return }
      unread += block[..<count]
      didRead()
      usleep(pauseMicroseconds)
    }
  }

  func readLines() throws -> [String] { try readToEnd().lines }

  /// Reads all output after a signal, and throws `Stall` if the machine has delayed a read since that signal.
  ///
  /// A node is right to abandon a reader that makes no progress for 0.7 s.
  func readToEndWithoutStall(pauseMicroseconds: UInt32 = 0) throws -> [UInt8] {
    let output = try readToEnd(pauseMicroseconds: pauseMicroseconds)
    try readerStalls?.check()
    return output
  }

  /// Writes all bytes while reading the output, closes the input, and returns all output lines.
  @discardableResult
  func exchange(_ bytes: some Sequence<UInt8>) throws -> [String] {
    try write(Array(bytes), readingLines: 0)
    closeInput()
    let output = try readToEnd()
    #expect(output.last ?? 0x0A == 0x0A, "the last line is not whole")
    return output.lines
  }

  /// Writes requests while reading the output, and expects the given replies.
  func expect(_ text: String, _ replies: [String], at location: SourceLocation = #_sourceLocation)
    throws
  {
    try write(Array(text.utf8), readingLines: replies.count)
    let lines = Array(unread.lines.prefix(replies.count))
    unread.removeFirst(lines.reduce(0) { $0 + $1.utf8.count + 1 })
    expectSame(lines, replies, at: location)
  }

  func expect(_ turns: [Turn], at location: SourceLocation = #_sourceLocation) throws {
    try expect(turns.requests, turns.replies, at: location)
  }

  /// Writes all bytes while reading the output, until `lineCount` lines have arrived.
  private func write(_ bytes: [UInt8], readingLines lineCount: Int) throws {
    var written = 0
    let end = Date.now + Self.timeLimit
    var feedCount = unread.lines.count
    while written < bytes.count || feedCount < lineCount {
      guard Date.now < end else { throw Failure.timedOut("writing and reading") }
      var entries = [
        pollfd(fd: written < bytes.count ? input : -1, events: Int16(POLLOUT), revents: 0),
        pollfd(fd: output, events: Int16(POLLIN), revents: 0),
      ]
      poll(&entries, 2, 100)
      if entries[1].revents != 0, let block = readBlock(output, until: .now) {
        feedCount += block.lines.count
        unread += block
      }
      if entries[0].revents != 0 {
        written += try write(
          Array(bytes[written..<min(written + 65_536, bytes.count)]), until: .now)
      }
    }
  }

  /// Reads what the node has written to stderr so far.
  func readErrors() -> String {
    var bytes: [UInt8] = []
    while let block = readBlock(errors, until: .now), !block.isEmpty { bytes += block }
    return bytes.text
  }

  /// The number of bytes that the node has written to stderr, and that have not been read.
  func unreadErrorByteCount() throws -> Int { Int(try #require(System.unreadByteCount(errors))) }

  /// Gives the node's stderr pipe the usual 64 KiB, and returns whether the system allowed that.
  ///
  /// A new pipe is smaller while other tests exhaust the user's quota, `pipe-user-pages-soft` of pipe(7).
  func restoreErrorCapacity() -> Bool {
    let setPipeSize: Int32 = 1031
    return fcntl(errors, setPipeSize, Int32(65_536)) >= 0
  }

  /// Fills the node's stderr pipe, as another writer could, so that further writes would block.
  func fillErrors() {
    let shared = Foundation.open("/proc/\(id)/fd/2", O_WRONLY | O_NONBLOCK | O_CLOEXEC)
    defer { close(shared) }
    let page = [UInt8](repeating: UInt8(ascii: "\n"), count: 4_096)
    while Foundation.write(shared, page, page.count) > 0 {}
  }

  /// Returns the result of one read, which is empty at the end of the stream, or nil after a
  /// timeout.
  private func readBlock(_ descriptor: Int32, until end: Date) -> [UInt8]? {
    guard wait(for: descriptor, POLLIN, until: end) else { return nil }
    return [UInt8](unsafeUninitializedCapacity: 65_536) { buffer, count in
      count = max(Foundation.read(descriptor, buffer.baseAddress, buffer.count), 0)
    }
  }

  private func wait(for descriptor: Int32, _ events: Int32, until end: Date) -> Bool {
    var entry = pollfd(fd: descriptor, events: Int16(events), revents: 0)
    var result: Int32
    repeat {
      let milliseconds = max(0, end.timeIntervalSinceNow * 1_000)
      result = poll(&entry, 1, Int32(milliseconds.rounded(.up)))
    } while result < 0 && errno == EINTR
    return result > 0
  }

  // MARK: Lifecycle

  func send(_ signal: Int32) {
    if readerStalls == nil { readerStalls = StallDetector(seconds: 0.5) }
    kill(id, signal)
  }

  /// Waits for the node to exit, and expects its status, or 128 plus the signal that killed it.
  ///
  /// - Parameter whileWaiting: called repeatedly until the node has exited.
  /// - Returns: what it wrote to stderr.
  @discardableResult
  func expectExit(
    _ expected: Int32, at location: SourceLocation = #_sourceLocation, whileWaiting: () -> Void = {}
  ) throws -> String {
    let end = Date.now + Self.timeLimit
    var word: Int32 = 0
    while waitpid(id, &word, WNOHANG) == 0 {
      guard Date.now < end else { throw Failure.timedOut("waiting for the end") }
      whileWaiting()
      usleep(500)
    }
    hasExited = true
    let status = word & 0x7F == 0 ? word >> 8 & 0xFF : 128 + word & 0x7F
    let received = readErrors()
    #expect(status == expected, "\(received)", sourceLocation: location)
    return received
  }

  /// Closes the input, expects success, and returns what the node wrote to stderr.
  @discardableResult
  func end(at location: SourceLocation = #_sourceLocation) throws -> String {
    closeInput()
    return try expectExit(0, at: location)
  }

  func crash() throws {
    send(SIGKILL)
    try expectExit(128 + SIGKILL)
  }

  /// Sends `init`, and waits for the reply.
  func initialized(_ name: String = "n0", peers: [String] = []) throws -> NodeProcess {
    try expect(initLine(name, peers: peers) + "\n", [initReply.replacing("n0", with: name)])
    return self
  }

  /// Sends `init` and a record, expects a failure instead of replies, and returns what the node wrote to stderr.
  func failureAtInit(peers: [String] = []) throws -> String {
    try write(initLine(peers: peers) + "\n" + Turn.send("1", at: 0).requestLine())
    #expect(try readToEnd().isEmpty)
    return try expectExit(1)
  }

  /// Returns the node's peak resident memory, in bytes.
  func peakMemory() throws -> Int { try statusField("VmHWM") * 1_024 }

  func threadCount() throws -> Int { try statusField("Threads") }

  /// Whether every thread of the node waits for an event or has exited, so that the machine delays none.
  var isIdle: Bool {
    let threads = (try? FileManager.default.contentsOfDirectory(atPath: "/proc/\(id)/task")) ?? []
    return threads.allSatisfy { thread in
      let path = "/proc/\(id)/task/\(thread)/stat"
      guard let text = try? String(contentsOfFile: path, encoding: .utf8) else { return true }
      return text.contains(") S ") || text.contains(") Z ")
    }
  }

  /// Returns a numeric field of the process's status file (proc(5)).
  private func statusField(_ name: String) throws -> Int {
    let text = try String(contentsOfFile: "/proc/\(id)/status", encoding: .utf8)
    let line = try #require(text.split(separator: "\n").first { $0.hasPrefix("\(name):") })
    let words = line.split { $0 == " " || $0 == "\t" }
    return try #require(words.dropFirst().first.flatMap { Int($0) })
  }

  /// The processor time that the node has taken, in seconds.
  func processorTime() throws -> Double {
    let text = try String(contentsOfFile: "/proc/\(id)/stat", encoding: .utf8)
    // The second field, in parentheses, may hold blanks; user and system time are 14 and 15.
    let fields = try #require(text.split(separator: ")").last).split(separator: " ")
    let ticks = try #require(Double(fields[11])) + #require(Double(fields[12]))
    return ticks / Double(sysconf(Int32(_SC_CLK_TCK)))
  }

  // MARK: Starting

  /// Opens a channel, and returns the node's descriptor and ours, which is -1 for a file.
  private static func open(_ end: End, isInput: Bool) throws -> (node: Int32, own: Int32) {
    if case .closed = end { return (-1, -1) }
    if case .file(let path) = end {
      let flags = isInput ? O_RDONLY : O_WRONLY | O_CREAT | O_TRUNC
      let file = Foundation.open(path, flags | O_CLOEXEC, 0o600)
      guard file >= 0 else { throw Failure.systemCall("open", errno) }
      return (file, -1)
    }
    var ends: [Int32] = [0, 0]
    if case .socket = end {
      #if os(Linux)
        let stream = Int32(SOCK_STREAM.rawValue)
      #else
        let stream = SOCK_STREAM
      #endif
      guard socketpair(AF_UNIX, stream, 0, &ends) == 0 else {
        throw Failure.systemCall("socketpair", errno)
      }
    } else {
      guard pipe(&ends) == 0 else { throw Failure.systemCall("pipe", errno) }
    }
    for end in ends { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
    let (node, own) = isInput ? (ends[0], ends[1]) : (ends[1], ends[0])
    setNonblocking(own)
    if case .nonblockingPipe = end { setNonblocking(node) }
    return (node, own)
  }

  private static func setNonblocking(_ descriptor: Int32) {
    _ = fcntl(descriptor, F_SETFL, fcntl(descriptor, F_GETFL) | O_NONBLOCK)
  }

  /// - Parameter descriptors: the child's descriptors 0, 1 and 2; -1 leaves one closed.
  private static func spawn(
    _ arguments: [String], _ descriptors: [Int32], _ inheritance: Inheritance
  ) throws -> pid_t {
    var actions = System.newFileActions
    posix_spawn_file_actions_init(&actions)
    defer { posix_spawn_file_actions_destroy(&actions) }
    for (number, descriptor) in descriptors.enumerated() {
      if descriptor < 0 {
        posix_spawn_file_actions_addclose(&actions, Int32(number))
      } else {
        posix_spawn_file_actions_adddup2(&actions, descriptor, Int32(number))
      }
    }

    var attributes = System.newSpawnAttributes
    posix_spawnattr_init(&attributes)
    defer { posix_spawnattr_destroy(&attributes) }
    var signals = sigset_t()
    sigemptyset(&signals)
    for signal in inheritance.blocked { sigaddset(&signals, signal) }
    posix_spawnattr_setsigmask(&attributes, &signals)
    sigfillset(&signals)
    // The child inherits ignored signals, unless they are reset to their default action.
    let handlers = inheritance.ignored.map { ($0, signal($0, SIG_IGN)) }
    defer { for (number, handler) in handlers { signal(number, handler) } }
    for signal in inheritance.ignored { sigdelset(&signals, signal) }
    posix_spawnattr_setsigdefault(&attributes, &signals)
    posix_spawnattr_setflags(
      &attributes, Int16(POSIX_SPAWN_SETSIGDEF) | Int16(POSIX_SPAWN_SETSIGMASK))

    let words = arguments.map { strdup($0) } + [nil]
    defer { words.forEach { free($0) } }
    var id: pid_t = 0
    let result = posix_spawn(&id, arguments[0], &actions, &attributes, words, environ)
    guard result == 0 else { throw Failure.notStarted(result) }
    return id
  }
}
