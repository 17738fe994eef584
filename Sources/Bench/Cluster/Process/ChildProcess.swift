import MKLibc
import MKPlatform

/// A newly spawned child process and its pipes.
struct ChildProcess {
  let processID: pid_t
  let input: PipeEnds
  let output: PipeEnds
  let errors: PipeEnds?

  init(
    _ program: String, _ arguments: [String], _ standardError: NodeStandardError
  ) throws(SystemError) {
    input = try PipeEnds()
    output = try PipeEnds()
    errors = if case .file = standardError { nil } else { try PipeEnds() }

    // SAFETY: the file actions and attributes live until the function returns and are destroyed exactly once.
    // Each string is null-terminated and outlives its call, and posix_spawn copies its arguments before it
    // returns.
    var actions = unsafe System.newFileActions
    unsafe posix_spawn_file_actions_init(&actions)
    defer { unsafe posix_spawn_file_actions_destroy(&actions) }
    unsafe posix_spawn_file_actions_adddup2(&actions, input.readEnd, 0)
    unsafe posix_spawn_file_actions_adddup2(&actions, output.writeEnd, 1)
    if case .file(let path) = standardError {
      // Append, because several nodes, or several incarnations of one node, may share the file.
      let flags = O_WRONLY | O_CREAT | O_APPEND
      unsafe posix_spawn_file_actions_addopen(&actions, 2, path, flags, 0o644)
    } else if let errors {
      unsafe posix_spawn_file_actions_adddup2(&actions, errors.writeEnd, 2)
    }

    var attributes = unsafe System.newSpawnAttributes
    unsafe posix_spawnattr_init(&attributes)
    defer { unsafe posix_spawnattr_destroy(&attributes) }
    // The bench ignores SIGPIPE, and may have signals blocked; a child would inherit both.
    var defaults = sigset_t()
    unsafe sigemptyset(&defaults)
    unsafe sigaddset(&defaults, SIGPIPE)
    unsafe posix_spawnattr_setsigdefault(&attributes, &defaults)
    var mask = sigset_t()
    unsafe sigemptyset(&mask)
    unsafe posix_spawnattr_setsigmask(&attributes, &mask)
    unsafe posix_spawnattr_setpgroup(&attributes, 0)
    let flags = POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETPGROUP
    unsafe posix_spawnattr_setflags(&attributes, Int16(flags))

    var child = pid_t()
    func spawn(_ program: String, _ arguments: [String]) -> Int32 {
      var words: [UnsafeMutablePointer<CChar>?] =
        unsafe ([program] + arguments).map { unsafe strdup($0) }
      unsafe words.append(nil)
      defer { unsafe words.forEach { unsafe free($0) } }
      return unsafe posix_spawn(&child, program, &actions, &attributes, words, environ)
    }
    var failure = spawn(program, arguments)
    // A compiler, or a process that it has just forked, may still have the file open for writing.
    for _ in 0..<100 where failure == ETXTBSY {
      usleep(10_000)
      failure = spawn(program, arguments)
    }
    // Java, and therefore Maelstrom, runs a script without a `#!` line through the shell.
    if failure == ENOEXEC, Script.isText(at: program) {
      failure = spawn("/bin/sh", [program] + arguments)
    }
    for end in [input.readEnd, output.writeEnd, errors?.writeEnd] {
      if let end { close(end) }
    }
    guard failure == 0 else {
      for end in [input.writeEnd, output.readEnd, errors?.readEnd] {
        if let end { close(end) }
      }
      throw SystemError(call: "posix_spawn \(program)", number: failure)
    }
    processID = child
  }
}
