import Libc

/// The memory that this process may use.
package enum MemoryLimit {
  /// The lowest of the physical memory, the limits of the process's control groups, and its limits of
  /// address space and data, in bytes.
  package static let byteCount: Int = min(
    sysconf(Int32(_SC_PHYS_PAGES)) * sysconf(Int32(_SC_PAGESIZE)),
    controlGroupByteCount(reading: text(of:)) ?? .max, addressSpaceByteCount ?? .max)

  /// The lower of `ulimit -v` and `ulimit -d`, in bytes; nil if neither is set.
  ///
  /// These limits count memory that is reserved, whether or not it is ever used.
  package static var addressSpaceByteCount: Int? {
    System.addressSpaceResources.compactMap { resource in
      var limit: rlimit = rlimit()
      // SAFETY: `limit` lives through the call.
      guard unsafe getrlimit(resource, &limit) == 0, limit.rlim_cur < Int.max else { return nil }
      return Int(limit.rlim_cur)
    }.min()
  }

  /// The lowest memory limit of the process's control group and its ancestors (cgroups(7)), in bytes.
  ///
  /// - Parameter text: returns the contents of a file, or nil if it cannot be read.
  /// - Returns: nil if there is no limit, or if the system has no control groups.
  package static func controlGroupByteCount(reading text: (String) -> String?) -> Int? {
    var limits: [Int] = []
    for line in (text("/proc/self/cgroup") ?? "").split(separator: "\n") {
      // A line is `hierarchy:controllers:path`. Version 2 lists no controllers.
      let fields: [Substring] = line.split(
        separator: ":", maxSplits: 2, omittingEmptySubsequences: false)
      guard fields.count == 3,
        fields[1].isEmpty || fields[1].split(separator: ",").contains("memory")
      else { continue }
      let (root, file): (String, String) =
        fields[1].isEmpty
        ? ("/sys/fs/cgroup", "memory.max") : ("/sys/fs/cgroup/memory", "memory.limit_in_bytes")
      // A container may have its own group mounted at the root, so missing directories are skipped.
      let names: [Substring] = fields[2].split(separator: "/")
      for depth in 0...names.count {
        let directory: String = names[..<depth].reduce(root) { $0 + "/" + $1 }
        let digits: Substring? = text(directory + "/" + file)?.split(separator: "\n").first
        if let limit: Int = digits.flatMap({ Int($0) }) { limits.append(limit) }
      }
    }
    return limits.min()
  }

  private static func text(of path: String) -> String? {
    Paths.firstBytes(1 << 16, of: path).map { String(decoding: $0, as: UTF8.self) }
  }
}
