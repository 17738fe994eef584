#if os(Linux)
  import Foundation
  import MKLibc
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
  private let interruptedPaths = PlainMutex<Set<String>>([])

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

  /// The stream that `opendir` has returned for an interrupted path, and its calls of `readdir` so far.
  private let interruptedStream = PlainMutex<(address: Int, callCount: Int)>((0, 0))
  /// The directory whose stream is interrupted.
  private let interruptedDirectory = PlainMutex("")

  @_cdecl("opendir")
  func interruptibleOpendir(_ path: UnsafePointer<CChar>) -> OpaquePointer? {
    let descriptor = interrupting(path) { open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC) }
    guard descriptor >= 0, let stream = fdopendir(descriptor) else { return nil }
    if interruptedDirectory.withLock({ $0 == String(cString: path) }) {
      interruptedStream.withLock { $0 = (Int(bitPattern: stream), 0) }
    }
    return stream
  }

  private typealias Readdir = @convention(c) (OpaquePointer) -> UnsafeMutablePointer<dirent>?

  /// On 64-bit systems, the C library has the same function under this second name.
  private let systemReaddir = unsafeBitCast(dlsym(nil, "readdir64"), to: Readdir.self)

  /// Interrupts every second call on the interrupted stream.
  @_cdecl("readdir")
  func interruptibleReaddir(_ stream: OpaquePointer) -> UnsafeMutablePointer<dirent>? {
    let isInterrupted = interruptedStream.withLock { state in
      guard state.address == Int(bitPattern: stream) else { return false }
      state.callCount += 1
      return state.callCount % 2 == 1
    }
    guard isInterrupted else {
      let entry = systemReaddir(stream)
      // Another test may get a stream at the same address.
      if entry == nil {
        interruptedStream.withLock { if $0.address == Int(bitPattern: stream) { $0.address = 0 } }
      }
      return entry
    }
    errno = EINTR
    return nil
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
      #expect(interruptedPaths.withLock { $0.isDisjoint(with: paths) })
    }

    /// A listing that started again after each interruption would never end.
    @Test func aListingThatSignalsInterruptContinues() throws {
      let directory = try TemporaryFolder()
      let files = SystemFiles()
      let names = ["a", "b", "c"]
      for name in names { try files.close(files.open("\(directory.path)/\(name)", .creating)) }
      interruptedDirectory.withLock { $0 = directory.path }
      interruptedPaths.withLock { _ = $0.insert(directory.path) }
      #expect(try files.names(in: directory.path).sorted() == names)
      #expect(interruptedPaths.withLock { !$0.contains(directory.path) })
      #expect(interruptedStream.withLock { $0.callCount } > 2 * names.count)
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
