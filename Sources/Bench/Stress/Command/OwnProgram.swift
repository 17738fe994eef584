import Driving
import Foundation
import Platform

/// Locates the package's own nodes, whose executables are next to the bench's.
///
/// `swift run stress` builds the bench and its default node. Other nodes are built on first use.
enum OwnProgram {
  /// The path of a program.
  ///
  /// A missing one is built if the bench runs from its package.
  ///
  /// - Throws: `BenchFailure` when there is no such program, and it cannot be built.
  static func path(of name: String) throws(BenchFailure) -> String {
    let folder = URL(fileURLWithPath: System.programPath ?? CommandLine.arguments[0])
      .deletingLastPathComponent()
    let path = folder.appendingPathComponent(name).path
    if !isThere(path) { try build(name, in: folder) }
    guard isThere(path) else {
      throw BenchFailure("there is no \(path); build it, or name a node with --bin")
    }
    return path
  }

  private static func isThere(_ path: String) -> Bool {
    FileManager.default.isExecutableFile(atPath: path)
  }

  /// Builds a program if the folder is a build folder, such as `package/.build/machine/release`.
  private static func build(_ name: String, in folder: URL) throws(BenchFailure) {
    let builds = folder.deletingLastPathComponent().deletingLastPathComponent()
    let package = builds.deletingLastPathComponent()
    let manifest = package.appendingPathComponent("Package.swift").path
    guard builds.path.hasSuffix("/.build"), FileManager.default.fileExists(atPath: manifest) else {
      return
    }
    let configuration = folder.path.hasSuffix("/debug") ? "debug" : "release"
    let words = ["--package-path", package.path, "-c", configuration, "--product", name]
    ErrorStream.write("stress: builds \(name) first: swift build \(words.joined(separator: " "))\n")
    ErrorStream.flush()
    let process = Process()
    process.executableURL = URL(fileURLWithPath: "/bin/sh")
    // The bench's own stdout is for the result.
    process.arguments = ["-c", "exec swift build \"$@\" >&2", "sh"] + words
    do {
      try process.run()
    } catch {
      throw BenchFailure("\(name) cannot be built: \(error)")
    }
    process.waitUntilExit()
    guard process.terminationStatus == 0 else {
      throw BenchFailure("\(name) could not be built; the reason stands above")
    }
  }
}
