import Cluster
import Foundation
import Platform

/// Explains why a file cannot be run as a node, and how to fix that.
package enum ProgramError {
  /// Describes what is wrong with a program before it is started; `nil` if no problem is apparent.
  package static func text(of path: String) -> String? {
    guard FileManager.default.fileExists(atPath: path) else { return "there is no such file" }
    let isFolder = (try? FileManager.default.contentsOfDirectory(atPath: path)) != nil
    if isFolder { return "that is a folder" }
    return FileManager.default.isExecutableFile(atPath: path)
      ? nil : "it may not be run; chmod +x \(path) allows it"
  }

  /// Describes why an existing program could not be started.
  package static func text(of error: SystemError, _ path: String) -> String {
    switch error.number {
    case ENOENT:
      // The file exists, so the missing file is the interpreter in its first line.
      guard let interpreter = Script.interpreter(of: path) else { return error.description }
      let remark = interpreter.hasSuffix("\\r") ? ": its lines end as on Windows, with \\r\\n" : ""
      return "its first line names \(interpreter), and there is no such program\(remark)"
    case ENOEXEC: return "\(path) is no program for this machine"
    case EAGAIN: return "the limit on processes (ulimit -u, or pids.max of the cgroup) is reached"
    case EMFILE: return "the limit on open files (ulimit -n) is reached"
    case ENOMEM: return "out of memory"
    default: return error.description
    }
  }

  /// A likely reason why a program exited immediately, if there is one.
  static func textOfEnding(_ path: String) -> String? {
    Script.isText(at: path) && Script.interpreter(of: path) == nil
      ? "its first line names no interpreter, such as #!/usr/bin/env python3, so that /bin/sh ran "
        + "it"
      : nil
  }
}
