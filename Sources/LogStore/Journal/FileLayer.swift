import MKLibc

/// The system calls that a journal needs.
///
/// `SystemFiles` implements them. Tests use a simulated disk, which can fail and lose power.
protocol FileLayer: Sendable {
  /// Creates a directory, unless it exists.
  func makeDirectory(_ path: String) throws(FileFailure)

  /// The names in a directory, in any order.
  func names(in directory: String) throws(FileFailure) -> [String]

  /// Makes changes to the names in a directory durable.
  func syncDirectory(_ path: String) throws(FileFailure)

  func open(_ path: String, _ access: FileAccess) throws(FileFailure) -> OpenFile

  /// Closes a file, which releases its lock.
  func close(_ file: OpenFile)

  /// Locks a file until it is closed, without blocking.
  ///
  /// - Returns: false if it is held through another open file, in this process or another one.
  func lock(_ file: OpenFile) throws(FileFailure) -> Bool

  func byteCount(of file: OpenFile) throws(FileFailure) -> Int

  /// Whether the path of an open file still leads to that file, and the file has this size.
  func isAtItsPath(_ file: OpenFile, byteCount: Int) throws(FileFailure) -> Bool

  /// Reads `count` bytes into `buffer`, starting at `index`; reads fewer only at the end of the
  /// file.
  ///
  /// - Precondition: `buffer` has at least `index + count` bytes.
  /// - Returns: how many bytes were read.
  func read(
    _ file: OpenFile, at position: Int, count: Int, into buffer: inout [UInt8], from index: Int
  ) throws(FileFailure) -> Int

  /// Writes at `position` with one system call.
  ///
  /// - Returns: how many bytes were written, which may be fewer.
  func write(_ bytes: RawSpan, to file: OpenFile, at position: Int) throws(FileFailure) -> Int

  func truncate(_ file: OpenFile, to byteCount: Int) throws(FileFailure)

  /// Makes the content of a file and its size durable.
  ///
  /// Do not retry after a failure: the kernel may drop the bytes that it could not write, and let
  /// the next call succeed. An interruption by a signal is not a failure.
  func sync(_ file: OpenFile) throws(FileFailure)

  /// Renames a file atomically, and replaces any file of the new name.
  func rename(_ path: String, to newPath: String) throws(FileFailure)

  func remove(_ path: String) throws(FileFailure)
}

extension FileLayer {
  /// Writes all of `bytes`, and continues after a short write.
  func writeAll(_ bytes: RawSpan, to file: OpenFile, at position: Int) throws(FileFailure) {
    var written = 0
    while written < bytes.byteCount {
      let rest = bytes.extracting(written..<bytes.byteCount)
      let count = try write(rest, to: file, at: position + written)
      // A call that neither writes nor fails would make this loop endless.
      guard count > 0 else { throw FileFailure("write to", file.path, code: ENOSPC) }
      written += count
    }
  }
}

/// How a file is opened.
enum FileAccess: Sendable {
  case reading
  /// Opens an existing file for reading and writing.
  case writing
  /// Opens for reading and writing, and creates the file if it is missing.
  case writingOrCreating
  /// Opens for reading and writing, and creates or truncates the file.
  case creating
}

/// A descriptor, with its path for error messages.
struct OpenFile: Equatable, Sendable {
  let descriptor: Int32
  let path: String
}

/// A system call that failed.
public struct FileFailure: Error, Equatable, Sendable {
  /// The operation that failed, as in "cannot … PATH": `open`, `write to`, `make durable`.
  public let action: String
  /// The path of the file or directory.
  public let path: String
  /// The value of `errno`.
  public let code: Int32

  init(_ action: String, _ path: String, code: Int32) {
    self.action = action
    self.path = path
    self.code = code
  }

  /// Creates the failure for a file that another program has removed, replaced or resized.
  init(changed path: String) {
    self.init("continue to use", path, code: ESTALE)
  }
}
