import Cluster
import Libc
import Platform

/// Explains why a file cannot be run as a node, and how to fix that.
package enum ProgramError {
  /// Describes what is wrong with a program before it is started; `nil` if no problem is apparent.
  package static func text(of path: String) -> String? {
    guard let status: stat = Paths.status(path) else { return "there is no such file" }
    if status.st_mode & S_IFMT == S_IFDIR { return "it is a directory" }
    return Paths.allow(path, X_OK) ? nil : "it is not executable; run chmod +x \(path)"
  }

  /// Describes why an existing program could not be started.
  package static func text(of error: SystemError, _ path: String) -> String {
    switch error.number {
    case ENOENT:
      // The file exists, so the missing file is the interpreter in its first line.
      guard let interpreter = Script.interpreter(of: path) else { return error.description }
      let remark = interpreter.hasSuffix("\\r") ? "; the file has Windows line endings" : ""
      return "its first line names \(interpreter), which does not exist\(remark)"
    case ENOEXEC: return "\(path) is not an executable for this machine"
    case EAGAIN: return "the limit on processes (ulimit -u, or pids.max of the cgroup) is reached"
    case EMFILE: return "the limit on open files (ulimit -n) is reached"
    case ENOMEM: return "out of memory"
    default: return error.description
    }
  }

  /// A likely reason why a program exited immediately, if there is one.
  static func hint(afterExitOf path: String) -> String? {
    Script.isText(at: path) && Script.interpreter(of: path) == nil
      ? "it has no shebang line, such as #!/usr/bin/env python3, so /bin/sh ran it" : nil
  }
}
