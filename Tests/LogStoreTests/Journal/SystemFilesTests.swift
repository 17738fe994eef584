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

  /// The paths on which the next of the calls below fails with `EINTR`.
  private let interruptedPaths = Mutex<Set<String>>([])

  private func interrupting(_ path: UnsafePointer<CChar>, _ call: () -> Int32) -> Int32 {
    guard interruptedPaths.withLock({ $0.remove(String(cString: path)) }) != nil else {
      return call()
    }
    errno = EINTR
    return -1
  }

  @_cdecl("mkdir")
  func interruptibleMkdir(_ path: UnsafePointer<CChar>, _ mode: mode_t) -> Int32 {
    interrupting(path) { mkdirat(AT_FDCWD, path, mode) }
  }

  @_cdecl("rename")
  func interruptibleRename(_ path: UnsafePointer<CChar>, _ new: UnsafePointer<CChar>) -> Int32 {
    interrupting(path) { renameat(AT_FDCWD, path, AT_FDCWD, new) }
  }

  @_cdecl("unlink")
  func interruptibleUnlink(_ path: UnsafePointer<CChar>) -> Int32 {
    interrupting(path) { unlinkat(AT_FDCWD, path, 0) }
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

    @Test func directoryCallsThatASignalInterruptsAreRepeated() throws {
      let directory = try TemporaryFolder()
      let paths = ["/data", "/data/old", "/data/new"].map { directory.path + $0 }
      interruptedPaths.withLock { $0.formUnion(paths) }
      let files = SystemFiles()
      try files.makeDirectory(paths[0])
      try files.close(files.open(paths[1], .creating))
      try files.rename(paths[1], to: paths[2])
      try files.remove(paths[2])
      #expect(try files.names(in: paths[0]).isEmpty)
      #expect(interruptedPaths.withLock { $0.isEmpty })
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
