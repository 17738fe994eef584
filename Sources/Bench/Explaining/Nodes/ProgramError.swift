import MKCluster
import MKLibc
import MKPlatform

/// Explains why a file cannot be run as a node, and how to fix that.
package enum ProgramError {
  /// Describes what is wrong with a program before it is started; `nil` if no problem is apparent.
  package static func text(of path: String) -> String? {
    guard let status: stat = Paths.status(path) else { return "there is no such file" }
    if status.st_mode & S_IFMT == S_IFDIR { return "it is a directory" }
    guard !Paths.allow(path, X_OK) else { return nil }
    return "it is not executable; run \(ShellWord.command(["chmod", "+x", path]))"
  }

  /// Describes why an existing program could not be started.
  package static func text(of error: SystemError, _ path: String) -> String {
    switch error.number {
    case ENOENT:
      // The file exists, so the missing file is the interpreter in its first line.
      let line: String = PrintableText.of(firstLine(of: path))
      guard line.hasPrefix("#!"), let interpreter = line.dropFirst(2).split(separator: " ").first
      else { return error.description }
      return shebangDefect(of: path) ?? "its first line names \(interpreter), which does not exist"
    case ENOEXEC: return shebangDefect(of: path) ?? "\(path) is not an executable for this machine"
    case EAGAIN: return "the limit on processes (ulimit -u, or pids.max of the cgroup) is reached"
    case EMFILE: return "the limit on open files (ulimit -n) is reached"
    case ENOMEM: return "out of memory"
    default: return error.description
    }
  }

  /// Describes why the system cannot use a script's first line; `nil` if it can, or for a binary.
  package static func shebangDefect(of path: String) -> String? {
    let line: [UInt8] = firstLine(of: path)
    let name: String = PrintableText.of(path)
    if line.starts(with: [0xFF, 0xFE]) || line.starts(with: [0xFE, 0xFF]) {
      return "\(name) begins with the byte-order mark of UTF-16; save it as UTF-8 without a mark"
    }
    guard Script.isText(at: path) else { return nil }
    let hasMark: Bool = line.starts(with: [0xEF, 0xBB, 0xBF])
    guard line.dropFirst(hasMark ? 3 : 0).starts(with: "#!".utf8) else {
      return "\(name) has no shebang line, such as #!/usr/bin/env python3, so /bin/sh ran it"
    }
    let hasReturn: Bool = line.contains(0x0D)
    if hasMark {
      return "\(name) begins with a byte-order mark, which hides its shebang line; save it as "
        + "UTF-8 without the mark" + (hasReturn ? ", and with LF instead of CRLF line endings" : "")
    }
    guard hasReturn else { return nil }
    return "\(name) has Windows line endings (CRLF), so a carriage return is part of its shebang "
      + "line; save it with LF line endings"
  }

  private static func firstLine(of path: String) -> [UInt8] {
    Array((Paths.firstBytes(256, of: path) ?? []).prefix { $0 != 0x0A })
  }
}
