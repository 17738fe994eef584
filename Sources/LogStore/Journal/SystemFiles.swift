// All of the journal's system calls stand here.
//
// SAFETY, for all paths: Swift hands a string to C as bytes that end with a zero and live through the
// call, and none of these calls keeps them.

import Libc
import Platform

/// Makes a system call again for as long as signals interrupt it.
private func uninterrupted(_ call: () -> Int32) -> Int32 {
  while true {
    let result = call()
    if result >= 0 || errno != EINTR { return result }
  }
}

/// The files of this machine.
struct SystemFiles: FileLayer {
  func makeDirectory(_ path: String) throws(FileFailure) {
    // SAFETY: the path lives through the call; see the head of this file.
    if unsafe mkdir(path, 0o777) == 0 { return }
    let code = errno
    if code == ENOENT || code == ENOTDIR {
      // It is not this directory that is missing, but the one that it would lie in.
      let parent = path.lastIndex(of: "/").map { String(path[..<$0]) } ?? "."
      throw FileFailure("use as a directory", parent, code: code)
    }
    guard code == EEXIST else { throw FileFailure("make the directory", path, code: code) }
    // Check that it is a directory; later calls would give a less clear error.
    let file = try open(path, flags: O_RDONLY | O_DIRECTORY, "use as a directory")
    close(file)
  }

  func names(in directory: String) throws(FileFailure) -> [String] {
    do {
      return try Paths.names(in: directory)
    } catch {
      throw FileFailure("read the directory", directory, code: error.number)
    }
  }

  func syncDirectory(_ path: String) throws(FileFailure) {
    let directory = try open(path, flags: O_RDONLY | O_DIRECTORY, "open the directory")
    defer { close(directory) }
    guard uninterrupted({ fsync(directory.descriptor) }) == 0 else {
      throw FileFailure("make durable the directory", path, code: errno)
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
    let descriptor = uninterrupted { Paths.openFile(path, flags | O_CLOEXEC, mode: 0o666) }
    guard descriptor >= 0 else { throw FileFailure(action, path, code: errno) }
    return OpenFile(descriptor: descriptor, path: path)
  }

  func close(_ file: OpenFile) {
    _ = Libc.close(file.descriptor)
  }

  // A process that this one is starting shares its locks until it runs its own program. So a lock that was
  // given back a moment ago may still be held, and is tried for a tenth of a second.
  func lock(_ file: OpenFile) throws(FileFailure) -> Bool {
    for _ in 0..<20 {
      if uninterrupted({ flock(file.descriptor, LOCK_EX | LOCK_NB) }) == 0 { return true }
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
    guard let named: stat = Paths.status(file.path) else {
      if errno == ENOENT || errno == ENOTDIR { return false }
      throw FileFailure("find", file.path, code: errno)
    }
    return named.st_dev == open.st_dev && named.st_ino == open.st_ino && open.st_size == byteCount
  }

  private func status(of file: OpenFile) throws(FileFailure) -> stat {
    var status = stat()
    // SAFETY: `status` lives through the call.
    guard unsafe fstat(file.descriptor, &status) == 0 else {
      throw FileFailure("ask for the size of", file.path, code: errno)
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
    guard uninterrupted({ ftruncate(file.descriptor, off_t(byteCount)) }) == 0 else {
      throw FileFailure("shorten", file.path, code: errno)
    }
  }

  func sync(_ file: OpenFile) throws(FileFailure) {
    let result = uninterrupted { System.syncFile(file.descriptor) }
    guard result == 0 else { throw FileFailure("make durable", file.path, code: errno) }
  }

  func rename(_ path: String, to newPath: String) throws(FileFailure) {
    let isDone = Paths.renameFile(path, to: newPath)
    guard isDone else { throw FileFailure("rename", path, code: errno) }
  }

  func remove(_ path: String) throws(FileFailure) {
    // SAFETY: the path lives through the call; see the head of this file.
    guard unsafe unlink(path) == 0 else { throw FileFailure("remove", path, code: errno) }
  }
}

extension FileFailure: CustomStringConvertible {
  /// A sentence such as `cannot open data/n0/lock: Permission denied`.
  public var description: String { "cannot \(action) \(path): \(reason)" }

  /// The description of the error number.
  public var reason: String {
    code == ESTALE
      ? "the file was removed, replaced or changed while the journal was open"
      : SystemError.text(of: code)
  }

  /// Whether the disk was full, or a quota or the limit of a file's size was reached.
  var isOutOfSpace: Bool { code == ENOSPC || code == EDQUOT || code == EFBIG }
}
