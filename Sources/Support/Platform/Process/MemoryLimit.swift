import MKLibc

/// The memory that this process may use.
package enum MemoryLimit {
  /// The lower of the physical memory and `capByteCount`, in bytes.
  package static let byteCount: Int = min(
    sysconf(Int32(_SC_PHYS_PAGES)) * sysconf(Int32(_SC_PAGESIZE)), capByteCount ?? .max)

  /// The lowest limit of the process's control groups, address space and data; nil if none is set.
  package static let capByteCount: Int? =
    [controlGroupByteCount(reading: text(of:)), addressSpaceByteCount].compactMap(\.self).min()

  /// The lower of `ulimit -v` and `ulimit -d`, in bytes; nil if neither is set.
  ///
  /// These limits count memory that is reserved, whether or not it is ever used.
  package static var addressSpaceByteCount: Int? {
    System.addressSpaceResources.compactMap { resource in
      var limit: rlimit = rlimit()
      // SAFETY: `limit` lives through the call.
      guard unsafe getrlimit(resource, &limit) == 0 else { return nil }
      // Linux applies the hard data limit if the soft one is 0. No process runs with another limit
      // of 0.
      return Int(exactly: limit.rlim_cur == 0 ? limit.rlim_max : limit.rlim_cur)
        .flatMap { $0 < .max ? $0 : nil }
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
      let root: String = fields[1].isEmpty ? "/sys/fs/cgroup" : "/sys/fs/cgroup/memory"
      func files(of names: ArraySlice<Substring>, _ files: [String]) -> [String] {
        files.compactMap { text(names.reduce(root) { $0 + "/" + $1 } + "/" + $0) }
      }
      let names: ArraySlice<Substring> = mountedPart(of: fields[2].split(separator: "/")) {
        !files(of: $0, ["cgroup.procs"] + limitFiles).isEmpty
      }
      for depth in 0...names.count {
        limits += files(of: names.prefix(depth), limitFiles).compactMap(limit(in:))
      }
    }
    return limits.min()
  }

  /// The files of a group that hold a limit: two of version 2, and two of version 1.
  ///
  /// Above `memory.high` a process is throttled until it frees memory, which a node never does. In
  /// version 1, `memory.stat` shows the limits of ancestors that a container cannot see.
  private static let limitFiles: [String] = [
    "memory.max", "memory.high", "memory.limit_in_bytes", "memory.stat",
  ]

  /// Returns the limit in one of `limitFiles`: a line with only a number, or a named one.
  private static func limit(in text: String) -> Int? {
    text.split(separator: "\n").lazy.compactMap { line in
      let words: [Substring] = line.split(separator: " ")
      guard words.count == 1 || words.first == "hierarchical_memory_limit" else { return nil }
      return words.last.flatMap { Int($0) }
    }.first
  }

  /// Returns the part of a group's path that lies below the mounted root.
  ///
  /// A container may have its own group mounted as the root, so the first names may be missing. The
  /// part that leads closest to the process's group counts, and of several such parts the longest.
  private static func mountedPart(
    of names: [Substring], exists: (ArraySlice<Substring>) -> Bool
  ) -> ArraySlice<Substring> {
    for last in names.indices.reversed() {
      for first in 0...last where exists(names[first...last]) { return names[first...last] }
    }
    return []
  }

  private static func text(of path: String) -> String? {
    Paths.firstBytes(1 << 16, of: path).map { String(decoding: $0, as: UTF8.self) }
  }
}
