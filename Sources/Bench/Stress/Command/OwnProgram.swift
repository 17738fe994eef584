import Foundation
import MKDriving
import MKPlatform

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
    if !exists(path) { try build(name, in: folder) }
    guard exists(path) else {
      throw BenchFailure("there is no \(path); build it, or name a node with --bin")
    }
    return path
  }

  private static func exists(_ path: String) -> Bool {
    FileManager.default.isExecutableFile(atPath: path)
  }

  /// Returns the arguments of `swift build` that fill a folder below a package's `.build`; `nil` for any other
  /// folder.
  ///
  /// The layout below `.build` depends on the build system: `x86_64-unknown-linux-gnu/release` for the native
  /// one, and `out/Products/Release-linux` for Swift Build. The default depends on the version of Swift, so the
  /// arguments always name the build system.
  static func buildArguments(for folder: String) -> [String]? {
    guard let builds: Range<String.Index> = folder.range(of: "/.build/", options: .backwards) else {
      return nil
    }
    let layout: [Substring] = folder[builds.upperBound...].split(separator: "/")
    let isDebug: Bool = layout.last?.lowercased().hasPrefix("debug") ?? false
    let package: String = String(folder[..<builds.lowerBound])
    guard FileManager.default.fileExists(atPath: package + "/Package.swift") else { return nil }
    return ["--package-path", package, "-c", isDebug ? "debug" : "release"]
      + ["--build-system", layout.contains("Products") ? "swiftbuild" : "native"]
  }

  /// Builds a program if the folder is one of a package's build folders.
  private static func build(_ name: String, in folder: URL) throws(BenchFailure) {
    guard let arguments: [String] = buildArguments(for: folder.path) else { return }
    let words: [String] = arguments + ["--product", name]
    ErrorStream.write(
      "stress: building \(name) first: swift build \(words.joined(separator: " "))\n")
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
      throw BenchFailure("\(name) could not be built; see the compiler's output above")
    }
  }
}
