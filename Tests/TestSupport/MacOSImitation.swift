import Foundation

/// Makes a child process on Linux take the code paths that it would take on macOS.
///
/// The library `Tests/Fixtures/imitate_macos.c` is preloaded into the process and makes the
/// Linux-only calls fail. It is compiled on first use by `clang`, which comes with Swift.
public enum MacOSImitation {
  /// The environment variables to add to the child process; none on macOS itself.
  public static var environment: [String: String] {
    get throws {
      #if os(Linux)
        ["LD_PRELOAD": try library.get()]
      #else
        [:]
      #endif
    }
  }

  private struct CompilationFailure: Error {}

  private static let library = Result<String, any Error> {
    let source = URL(filePath: #filePath).appending(path: "../../Fixtures/imitate_macos.c")
    // LD_PRELOAD cannot name a path with spaces, which the build directory may have.
    let path = try folder.get().path + "/imitate_macos.so"
    let compiler = try Process.run(
      URL(filePath: "/usr/bin/env"),
      arguments: ["clang", "-shared", "-fPIC", "-o", path, source.standardized.path])
    compiler.waitUntilExit()
    guard compiler.terminationStatus == 0 else { throw CompilationFailure() }
    // A static folder is never deinitialised.
    atexit { try? FileManager.default.removeItem(atPath: MacOSImitation.folder.get().path) }
    return path
  }

  private static let folder = Result<TemporaryFolder, any Error> { try TemporaryFolder() }
}
