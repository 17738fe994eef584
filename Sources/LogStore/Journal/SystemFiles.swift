// The system calls through which a journal is opened, read and written.
//
// SAFETY, for all paths: Swift passes a string to C as a null-terminated buffer that is valid
// during the call, and none of these calls retains the pointer.

import MKLibc
import MKPlatform

/// The real file system.
struct SystemFiles: FileLayer {
  /// The directory in which relative paths begin, so that a later change of the working directory has no effect.
  ///
  /// If it is nil, relative paths are passed to the system as they are.
  var baseDirectory: String? = Self.workingDirectory

  /// The absolute path of the working directory; nil if that path does not lead to it.
  ///
  /// The user may be unable to search a directory above it, and a `String` cannot hold a name that is not UTF-8.
  private static var workingDirectory: String? {
    guard let path: String = Paths.resolved("."), let named: stat = Paths.status(path),
      let actual: stat = Paths.status(".")
    else { return nil }
    return named.st_dev == actual.st_dev && named.st_ino == actual.st_ino ? path : nil
  }

  /// Returns the path for a system call; error messages show the path as the caller gave it.
  private func absolute(_ path: String) -> String {
    guard let baseDirectory, let first: UInt8 = path.utf8.first, first != UInt8(ascii: "/") else {
      return path
    }
    return baseDirectory + "/" + path
  }

  func makeDirectory(_ path: String) throws(FileFailure) {
    // SAFETY: the path lives through the call; see the head of this file.
    if retryingOnInterrupt({ unsafe mkdir(absolute(path), 0o777) }) == 0 { return }
    let code = errno
    if code == ENOENT || code == ENOTDIR {
      // The error concerns the parent directory, so report that one.
      let parent = path.lastIndex(of: "/").map { String(path[..<$0]) } ?? "."
      throw FileFailure("use the directory", parent, code: code)
    }
    guard code == EEXIST else { throw FileFailure("create the directory", path, code: code) }
    // Check that it is a directory; later calls would give a less clear error.
    let file = try open(path, flags: O_RDONLY | O_DIRECTORY, "use the directory")
    close(file)
  }

  func names(in directory: String) throws(FileFailure) -> [String] {
    // If the directory took the number of a closed stream, another journal would consider that stream open.
    StandardStreams.replaceClosedStreams()
    do {
      return try Paths.names(in: absolute(directory))
    } catch {
      throw FileFailure("read the directory", directory, code: error.number)
    }
  }

  func syncDirectory(_ path: String) throws(FileFailure) {
    let directory = try open(path, flags: O_RDONLY | O_DIRECTORY, "open the directory")
    defer { close(directory) }
    guard retryingOnInterrupt({ fsync(directory.descriptor) }) == 0 else {
      throw FileFailure("sync the directory", path, code: errno)
    }
  }

  func open(_ path: String, _ access: FileAccess) throws(FileFailure) -> OpenFile {
    let flags =
      switch access {
      case .reading: O_RDONLY
      case .writing: O_RDWR
      case .writingOrCreating: O_RDWR | O_CREAT
      case .creating: O_RDWR | O_CREAT | O_TRUNC
      }
    return try open(path, flags: flags, "open")
  }

  private func open(
    _ path: String, flags: Int32, _ action: String
  ) throws(FileFailure) -> OpenFile {
    let descriptor = StandardStreams.avoidingStandardDescriptors {
      retryingOnInterrupt { Paths.openFile(absolute(path), flags | O_CLOEXEC, mode: 0o666) }
    }
    guard descriptor >= 0 else { throw FileFailure(action, path, code: errno) }
    return OpenFile(descriptor: descriptor, path: path)
  }

  func close(_ file: OpenFile) {
    _ = MKLibc.close(file.descriptor)
  }

  // A child process shares its parent's locks between fork and exec, so a lock that was just
  // released may still be held. Retry for a tenth of a second.
  func lock(_ file: OpenFile) throws(FileFailure) -> Bool {
    for _ in 0..<20 {
      if retryingOnInterrupt({ flock(file.descriptor, LOCK_EX | LOCK_NB) }) == 0 { return true }
      guard errno == EWOULDBLOCK else { throw FileFailure("lock", file.path, code: errno) }
      usleep(5_000)
    }
    return false
  }

  func byteCount(of file: OpenFile) throws(FileFailure) -> Int {
    Int(try status(of: file).st_size)
  }

  func isAtItsPath(_ file: OpenFile, byteCount: Int) throws(FileFailure) -> Bool {
    let open: stat = try status(of: file)
    guard let named: stat = Paths.status(absolute(file.path)) else {
      if errno == ENOENT || errno == ENOTDIR { return false }
      throw FileFailure("find", file.path, code: errno)
    }
    return named.st_dev == open.st_dev && named.st_ino == open.st_ino && open.st_size == byteCount
  }

  private func status(of file: OpenFile) throws(FileFailure) -> stat {
    var status = stat()
    // SAFETY: `status` lives through the call.
    guard retryingOnInterrupt({ unsafe fstat(file.descriptor, &status) }) == 0 else {
      throw FileFailure("get the size of", file.path, code: errno)
    }
    return status
  }

  func read(
    _ file: OpenFile, at position: Int, count: Int, into buffer: inout [UInt8], from index: Int
  ) throws(FileFailure) -> Int {
    do {
      return try Descriptor.fill(
        index..<index + count, of: &buffer, from: file.descriptor, at: position)
    } catch {
      throw FileFailure("read", file.path, code: error.number)
    }
  }

  func write(_ bytes: RawSpan, to file: OpenFile, at position: Int) throws(FileFailure) -> Int {
    while true {
      // SAFETY: the pointer is used within the closure, with the span's own size.
      let count = unsafe bytes.withUnsafeBytes { bytes in
        unsafe pwrite(file.descriptor, bytes.baseAddress, bytes.count, off_t(position))
      }
      if count >= 0 { return count }
      guard errno == EINTR else { throw FileFailure("write to", file.path, code: errno) }
    }
  }

  func truncate(_ file: OpenFile, to byteCount: Int) throws(FileFailure) {
    guard retryingOnInterrupt({ ftruncate(file.descriptor, off_t(byteCount)) }) == 0 else {
      throw FileFailure("truncate", file.path, code: errno)
    }
  }

  func sync(_ file: OpenFile) throws(FileFailure) {
    let result = retryingOnInterrupt { System.syncFile(file.descriptor) }
    guard result == 0 else { throw FileFailure("make durable", file.path, code: errno) }
  }

  func rename(_ path: String, to newPath: String) throws(FileFailure) {
    let isDone = Paths.renameFile(absolute(path), to: absolute(newPath))
    guard isDone else { throw FileFailure("rename", path, code: errno) }
  }

  func remove(_ path: String) throws(FileFailure) {
    // SAFETY: the path lives through the call; see the head of this file.
    guard retryingOnInterrupt({ unsafe unlink(absolute(path)) }) == 0 else {
      throw FileFailure("remove", path, code: errno)
    }
  }
}

extension FileFailure: CustomStringConvertible {
  /// A message such as `cannot open data/n0/lock: Permission denied`.
  public var description: String {
    path.isEmpty ? "cannot \(action): \(reason)" : "cannot \(action) \(path): \(reason)"
  }

  /// The description of the error number.
  public var reason: String {
    code == ESTALE
      ? "the file was removed, replaced or changed while the journal was open"
      : SystemError.text(of: code)
  }

  /// Whether the disk was full, or a quota or the file size limit was reached.
  var isOutOfSpace: Bool { code == ENOSPC || code == EDQUOT || code == EFBIG }
}
