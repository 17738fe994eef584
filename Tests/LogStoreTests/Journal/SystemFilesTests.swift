#if os(Linux)
  import Foundation
  import Synchronization
  import TestSupport
  import Testing

  @testable import LogStore

  /// The number of upcoming syncs that fail with `EINTR`.
  private let interruptionCount = Atomic(0)

  /// Replaces the C library's function in the test process.
  @_cdecl("fdatasync")
  func interruptibleSync(_ descriptor: Int32) -> Int32 {
    guard interruptionCount.load(ordering: .relaxed) > 0 else { return fsync(descriptor) }
    interruptionCount.subtract(1, ordering: .relaxed)
    errno = EINTR
    return -1
  }

  @Suite struct SystemFilesTests {
    @Test func aSyncThatASignalInterruptsIsRepeated() throws {
      let directory = try TemporaryFolder()
      let files = SystemFiles()
      let file = try files.open(directory.path + "/file", .creating)
      defer { files.close(file) }
      interruptionCount.store(3, ordering: .relaxed)
      try files.sync(file)
      #expect(interruptionCount.load(ordering: .relaxed) == 0)
    }

    /// The base directory differs from the test's working directory.
    @Test func relativePathsBeginInTheBaseDirectory() throws {
      let directory = try TemporaryFolder()
      let files = SystemFiles(baseDirectory: directory.path)
      try files.makeDirectory("data")
      try files.close(files.open("data/old", .creating))
      try files.rename("data/old", to: "data/new")
      let file = try files.open("data/new", .writing)
      defer { files.close(file) }
      #expect(try file.path == "data/new" && files.isAtItsPath(file, byteCount: 0))
      #expect(try SystemFiles().names(in: directory.path + "/data") == ["new"])
      try files.remove("data/new")
      #expect(try files.names(in: "data").isEmpty)
    }
  }
#endif
