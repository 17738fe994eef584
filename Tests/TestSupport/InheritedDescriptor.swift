import Foundation

/// Starts a shell, and returns whether it finds a descriptor of this process open.
public func isInheritedByChild(_ descriptor: Int32) -> Bool {
  // The shell's complaint is discarded, unless that would reopen the descriptor under test.
  let command = "true \(descriptor == STDERR_FILENO ? "" : "2>/dev/null") 9>&\(descriptor)"
  let arguments = [strdup("sh"), strdup("-c"), strdup(command), nil]
  defer { for argument in arguments { free(argument) } }
  var child = pid_t()
  var status: Int32 = -1
  precondition(posix_spawn(&child, "/bin/sh", nil, nil, arguments, [nil]) == 0)
  precondition(waitpid(child, &status, 0) == child)
  return status == 0
}
