import MKLibc

/// The file descriptors of the bench: how many it may open, and which ones its nodes inherit.
package enum OpenDescriptors {
  /// Raises the limit on open descriptors to `count`, as far as the hard limit allows.
  ///
  /// - Returns: the limit that is in force afterwards.
  package static func raiseLimit(to count: Int) -> Int {
    #if canImport(Glibc)
      let resource: __rlimit_resource_t = __rlimit_resource_t(RLIMIT_NOFILE.rawValue)
    #else
      let resource: Int32 = RLIMIT_NOFILE
    #endif
    var limit: rlimit = rlimit()
    // SAFETY: `limit` outlives both calls.
    guard unsafe getrlimit(resource, &limit) == 0 else { return count }
    let before: Int = Int(clamping: limit.rlim_cur)
    guard before < count else { return before }
    limit.rlim_cur = min(rlim_t(count), limit.rlim_max)
    return unsafe setrlimit(resource, &limit) == 0 ? Int(clamping: limit.rlim_cur) : before
  }

  /// Marks inherited descriptors close-on-exec, so that nodes do not inherit them, as under Maelstrom.
  package static func closeInheritedOnExec() {
    for descriptor in ProcessStatus.ids(in: "/dev/fd") where descriptor > STDERR_FILENO {
      _ = fcntl(descriptor, F_SETFD, FD_CLOEXEC)
    }
  }
}
