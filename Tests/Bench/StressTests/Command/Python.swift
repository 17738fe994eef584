import Foundation
import Testing

/// The interpreter of the Python fixtures.
enum Python {
  /// Its own path; a version manager's wrapper would take most of a short run's time.
  static let path: String = {
    let (process, output) = (Process(), Pipe())
    process.executableURL = URL(fileURLWithPath: "/usr/bin/env")
    process.arguments = ["python3", "-c", "import sys; print(sys.executable, end='')"]
    process.standardOutput = output
    guard (try? process.run()) != nil else { return "" }
    defer { process.waitUntilExit() }
    let text = (try? output.fileHandleForReading.readToEnd()) ?? Data()
    return String(decoding: text, as: UTF8.self)
  }()

  static var isInstalled: Bool { !path.isEmpty }

  /// Returns its arguments for a script in Tests/Fixtures, which needs no site packages.
  static func arguments(_ fixture: String, _ arguments: [String]) -> [String] {
    ["-S", StressProcess.fixture(fixture)] + arguments
  }

  /// Returns the options of the bench that make such a script the node.
  static func node(_ fixture: String, _ arguments: String...) -> [String] {
    ["--bin", path, "--"] + Self.arguments(fixture, arguments)
  }
}

extension Trait where Self == ConditionTrait {
  /// Skips a test on a machine without Python.
  static var needsPython: Self { .enabled(if: Python.isInstalled, "python3 is not in PATH") }
}
