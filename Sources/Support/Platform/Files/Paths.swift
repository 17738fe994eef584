import MKLibc

/// Wrappers for C library calls that take a path; if one fails, `errno` holds the reason.
package enum Paths {
  /// Opens a file: open(2).
  ///
  /// - Returns: the descriptor; -1 when it cannot be opened.
  package static func openFile(_ path: String, _ flags: Int32, mode: mode_t = 0) -> Int32 {
    // SAFETY: the path is null-terminated and lives through the call.
    unsafe open(path, flags, mode)
  }

  /// The status of a file, following symbolic links: stat(2).
  package static func status(_ path: String) -> stat? {
    var status = stat()
    // The journal calls this before each write. Passing the string itself to C would allocate a copy.
    // SAFETY: the path is null-terminated, and both live through the call.
    let result: Int32 = unsafe path.withCString { path in
      retryingOnInterrupt { unsafe stat(path, &status) }
    }
    return result == 0 ? status : nil
  }

  /// The status of a file, without following a symbolic link: lstat(2).
  package static func statusOfLink(_ path: String) -> stat? {
    var status = stat()
    // SAFETY: as in `status`.
    return unsafe lstat(path, &status) == 0 ? status : nil
  }

  /// Whether the process may access a file in this mode: access(2).
  package static func allow(_ path: String, _ mode: Int32) -> Bool {
    // SAFETY: the path is null-terminated and lives through the call.
    unsafe access(path, mode) == 0
  }

  /// Renames a file, replacing any file of the new name: rename(2).
  ///
  /// - Returns: whether the call succeeded.
  package static func renameFile(_ old: String, to new: String) -> Bool {
    // SAFETY: both paths are null-terminated and live through the call.
    retryingOnInterrupt { unsafe rename(old, new) } == 0
  }

  /// Removes a file's name: unlink(2).
  package static func unlinkFile(_ path: String) {
    // SAFETY: the path is null-terminated and lives through the call.
    unsafe _ = unlink(path)
  }

  /// The canonical path without symbolic links, or `nil` if it does not exist: realpath(3).
  package static func resolved(_ path: String) -> String? {
    // SAFETY: realpath returns a null-terminated string, which is freed once, after it has been
    // copied.
    guard let resolved = unsafe realpath(path, nil) else { return nil }
    defer { unsafe free(resolved) }
    return unsafe String(cString: resolved)
  }

  /// The names in a directory, in any order and without `.` and `..`: readdir(3).
  package static func names(in directory: String) throws(SystemError) -> [String] {
    // SAFETY: the path lives through the call, and the stream is closed once. An entry is valid
    // until the next is read, and its name is a null-terminated array within it.
    var opened = unsafe opendir(directory)
    while unsafe opened == nil, errno == EINTR { unsafe opened = opendir(directory) }
    guard let stream = unsafe opened else { throw SystemError(call: "opendir", number: errno) }
    defer { unsafe closedir(stream) }
    var names: [String] = []
    while true {
      errno = 0
      guard let entry = unsafe readdir(stream) else {
        if errno == EINTR { continue }
        guard errno == 0 else { throw SystemError(call: "readdir", number: errno) }
        return names
      }
      let name = unsafe withUnsafePointer(to: &entry.pointee.d_name) { name in
        unsafe String(cString: UnsafeRawPointer(name).assumingMemoryBound(to: CChar.self))
      }
      if name != ".", name != ".." { names.append(name) }
    }
  }

  /// Up to `count` bytes from the start of a file; `nil` if it cannot be read.
  package static func firstBytes(_ count: Int, of path: String) -> ArraySlice<UInt8>? {
    let descriptor = openFile(path, O_RDONLY | O_CLOEXEC)
    guard descriptor >= 0 else { return nil }
    defer { close(descriptor) }
    var bytes = [UInt8](repeating: 0, count: count)
    guard let count = try? Descriptor.readSome(from: descriptor, into: &bytes) else { return nil }
    return bytes[..<count]
  }
}
