import Foundation
import TestSupport

/// The program `stress`, as a user runs it.
enum StressProcess {
  struct Result {
    let status: Int32
    let output: String
    let errors: String

    /// The one JSON object that was printed.
    func document() throws -> [String: Any] {
      try JSONSerialization.jsonObject(with: Data(output.utf8)) as? [String: Any] ?? [:]
    }
  }

  /// The folder of the test executable, which also holds the built programs.
  private static let products = URL(fileURLWithPath: "/proc/self/exe").resolvingSymlinksInPath()
    .deletingLastPathComponent()

  /// The path of another program of the package.
  static func product(_ name: String) -> String { products.appendingPathComponent(name).path }

  /// The path of a file in Tests/Fixtures.
  static func fixture(_ name: String) -> String {
    URL(fileURLWithPath: #filePath + "/../../../../Fixtures/" + name).standardized.path
  }

  /// Runs a shell command in which `$0` is the bench, and returns its status and all its output.
  static func shell(_ command: String, in folder: String) throws -> (status: Int32, output: String)
  {
    let (process, output) = (Process(), Pipe())
    process.executableURL = URL(fileURLWithPath: "/bin/bash")
    process.arguments = ["-c", command, product("stress")]
    process.currentDirectoryURL = URL(fileURLWithPath: folder)
    (process.standardOutput, process.standardError) = (output, output)
    try process.run()
    let text = try output.fileHandleForReading.readToEnd() ?? Data()
    process.waitUntilExit()
    return (process.terminationStatus, String(decoding: text, as: UTF8.self))
  }

  /// When a signal is sent.
  enum Moment {
    /// Once a file has reached this size.
    case written(String, byteCount: Int)
    /// Once a file has reached this size, and the bench has then slept ten times without the file growing.
    case idle(after: String, byteCount: Int)
    /// Once the bench has reported that a signal has ended the load.
    case loadInterrupted

    /// Waits for this moment, and returns what it has read from the bench's standard error meanwhile.
    fileprivate func wait(for process: Process, errors: FileHandle) -> Data {
      var text = Data()
      switch self {
      case .written(let path, let byteCount):
        while process.isRunning, Self.size(of: path) < byteCount { usleep(10_000) }
      case .idle(let path, let byteCount):
        var last = (size: 0, sleepCount: 0)
        let deadline = Date.now + 60
        while process.isRunning, last.size < byteCount || Date.now < deadline {
          usleep(100_000)
          let now = (size: Self.size(of: path), sleepCount: Self.sleepCount(of: process))
          if now.size != last.size { last = now }
          if now.size >= byteCount, now.sleepCount >= last.sleepCount + 10 { break }
        }
      case .loadInterrupted:
        while !text.contains("interrupted: finishing the run".utf8) {
          let block = errors.availableData
          if block.isEmpty { break }
          text += block
        }
      }
      return text
    }

    private static func size(of path: String) -> Int {
      var status = stat()
      return stat(path, &status) == 0 ? Int(status.st_size) : 0
    }

    /// How often the threads of a process have gone to sleep (proc(5)).
    private static func sleepCount(of process: Process) -> Int {
      let folder = "/proc/\(process.processIdentifier)/task"
      let threads = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
      return threads.reduce(0) { sum, thread in
        let status = try? String(contentsOfFile: "\(folder)/\(thread)/status", encoding: .utf8)
        let line = status?.split(separator: "\n").last { $0.hasPrefix("voluntary_ctxt_switches") }
        return sum + (line.flatMap { Int($0.filter(\.isNumber)) } ?? 0)
      }
    }
  }

  /// Starts a program that does not ignore these signals, even if the tests do, as after `nohup`.
  private static func start(_ process: Process, listeningTo signals: [Int32]) throws {
    var actions = signals.map { _ in sigaction() }
    for (index, signal) in signals.enumerated() {
      var standard = sigaction()
      sigaction(signal, &standard, &actions[index])
    }
    defer {
      for (index, signal) in signals.enumerated() { sigaction(signal, &actions[index], nil) }
    }
    try process.run()
  }

  /// Runs the program, and sends it the signals.
  ///
  /// A run with `--count` gets a time limit of a minute, so that it completes on a busy machine.
  ///
  /// - Parameter isAsOnMacOS: whether it and its nodes run under `MacOSImitation`.
  static func run(
    _ arguments: [String], in folder: String? = nil, isAsOnMacOS: Bool = false,
    signals: [(number: Int32, moment: Moment)] = []
  ) throws -> Result {
    let process = Process()
    process.executableURL = products.appendingPathComponent("stress")
    process.arguments = arguments
    if let count = arguments.firstIndex(of: "--count"), !arguments.contains("--time-limit") {
      process.arguments?.insert(contentsOf: ["--time-limit", "60"], at: count)
    }
    if let folder { process.currentDirectoryURL = URL(fileURLWithPath: folder) }
    if isAsOnMacOS {
      let added = try MacOSImitation.environment
      process.environment = ProcessInfo.processInfo.environment.merging(added) { $1 }
    }
    let output = Pipe()
    let errors = Pipe()
    process.standardOutput = output
    process.standardError = errors
    try start(process, listeningTo: signals.map(\.number))
    var errorText = Data()
    for signal in signals {
      errorText += signal.moment.wait(for: process, errors: errors.fileHandleForReading)
      kill(process.processIdentifier, signal.number)
    }
    let text = try output.fileHandleForReading.readToEnd() ?? Data()
    errorText += try errors.fileHandleForReading.readToEnd() ?? Data()
    process.waitUntilExit()
    return Result(
      status: process.terminationStatus, output: String(decoding: text, as: UTF8.self),
      errors: String(decoding: errorText, as: UTF8.self))
  }
}
