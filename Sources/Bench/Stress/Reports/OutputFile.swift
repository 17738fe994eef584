import MKDriving
import MKLibc
import MKPlatform

/// An output file that appears only when it is complete.
///
/// The text goes to a temporary file in the same directory, which replaces the target at the end.
/// Targets that cannot be replaced are written to directly: devices, pipes, open descriptors
/// (`/dev/stdout`), and files in read-only directories.
struct OutputFile: ~Copyable {
  private let path: String
  private var descriptor: Int32 = -1
  /// The temporary file and the one it replaces; `nil` if the target is written to directly.
  private var replacement: (new: String, old: String)?

  /// Creates a file, lets `fill` write to it, and moves it to its path.
  ///
  /// - Throws: `BenchFailure` that names the file and explains why it cannot be written.
  static func write(to path: String, _ fill: (borrowing OutputFile) throws -> Void) throws {
    var file = try OutputFile(path: path)
    try fill(file)
    try file.finish()
  }

  static func write(_ text: String, to path: String) throws {
    try write(to: path) { try $0.append(Array(text.utf8).bytes) }
  }

  private init(path: String) throws(BenchFailure) {
    self.path = path
    if let open = Self.openDescriptor(path) {
      descriptor = dup(open)
    } else if let old = Self.replaceable(path) {
      createTemporaryFile(old)
    } else {
      descriptor = Paths.openFile(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, mode: 0o666)
    }
    if descriptor < 0 { throw Self.failure(path) }
  }

  deinit {
    if let replacement { Paths.unlinkFile(replacement.new) }
    OutOfMemory.setUnfinishedFile(nil)
    if descriptor >= 0 { close(descriptor) }
  }

  /// Checks before a run that the file can be written, without modifying it.
  ///
  /// - Throws: `BenchFailure` that names the file and explains why it cannot be written.
  static func check(_ path: String) throws(BenchFailure) {
    if let status = Paths.status(path) {
      if status.st_mode & S_IFMT == S_IFDIR { throw failure(path, EISDIR) }
      if !Paths.allow(path, W_OK) { throw failure(path) }
    } else if errno != ENOENT {
      throw failure(path)
    } else {
      if path.hasSuffix("/") { throw failure(path, EISDIR) }
      if !Paths.allow(Paths.split(path).directory, W_OK | X_OK) { throw failure(path) }
    }
  }

  /// Closes the file and moves it to its path; if that fails, the old file remains.
  private mutating func finish() throws(BenchFailure) {
    // Some file systems report a full disk only on close.
    let isClosed = close(descriptor) == 0
    descriptor = -1
    if !isClosed { throw Self.failure(path) }
    guard let replacement else { return }
    if !Paths.renameFile(replacement.new, to: replacement.old) { throw Self.failure(path) }
    self.replacement = nil
  }

  func append(_ bytes: RawSpan) throws(BenchFailure) {
    var rest = bytes
    while !rest.isEmpty {
      do throws(SystemError) {
        rest = rest.extracting(droppingFirst: try Descriptor.writeSome(rest, to: descriptor))
      } catch {
        if error.number != EINTR { throw Self.failure(path, error.number) }
      }
    }
  }

  // MARK: The target

  /// Creates the temporary file with the old file's mode; if that fails, opens the old file.
  private mutating func createTemporaryFile(_ old: String) {
    let status = Paths.status(old)
    let folder = Paths.split(old).directory
    var number = 0
    var new = ""
    repeat {
      new = "\(folder)/.stress-\(getpid())-\(number)"
      number += 1
      descriptor = Paths.openFile(new, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode: 0o666)
    } while descriptor < 0 && errno == EEXIST
    if descriptor >= 0 {
      replacement = (new, old)
      OutOfMemory.setUnfinishedFile(new)
      if let status { fchmod(descriptor, status.st_mode & 0o7777) }
    } else if status != nil {
      descriptor = Paths.openFile(old, O_WRONLY | O_TRUNC | O_CLOEXEC)
    }
  }

  /// The path with symbolic links resolved, if the file may be replaced.
  private static func replaceable(_ path: String) -> String? {
    guard !path.hasPrefix("/dev/"), !path.hasPrefix("/proc/") else { return nil }
    guard let status = Paths.status(path) else {
      // Writing through a dangling symbolic link creates its target.
      return Paths.statusOfLink(path) == nil ? path : nil
    }
    // A file that may not be written to must not be replaced either.
    guard status.st_mode & S_IFMT == S_IFREG, Paths.allow(path, W_OK) else { return nil }
    return Paths.resolved(path)
  }

  /// The descriptor that a name such as `/dev/stdout` stands for.
  ///
  /// Opening the name would truncate the file that the descriptor refers to.
  private static func openDescriptor(_ path: String) -> Int32? {
    switch path {
    case "/dev/stdout": return 1
    case "/dev/stderr": return 2
    default: break
    }
    for folder in ["/dev/fd/", "/proc/self/fd/"] where path.hasPrefix(folder) {
      return Int32(path.dropFirst(folder.count))
    }
    return nil
  }

  private static func failure(_ path: String, _ number: Int32 = errno) -> BenchFailure {
    let reason = SystemError.text(of: number)
    return BenchFailure("\(PrintableText.of(path)) cannot be written: \(reason)")
  }
}
