import MKPlatform
import Testing

@Suite struct MemoryLimitTests {
  @Test(
    arguments: [
      ("0::/a/b\n", ["a/b/memory.max": "max\n", "a/memory.max": "700\n"], 700),
      ("0::/a/b\n", ["a/b/memory.max": "500\n", "a/memory.max": "700\n"], 500),
      ("0::/\n", ["memory.max": "300\n"], 300),
      ("0::/a\n", ["a/memory.max": "max\n"], nil),
      ("4:memory:/docker/1\n0::/\n", ["memory/memory.limit_in_bytes": "200\n"], 200),
      ("4:cpu,memory:/a\n", ["memory/a/memory.limit_in_bytes": "100\n"], 100),
      ("0::/a\n", ["a/memory.max": "max\n", "a/memory.high": "400\n"], 400),
      // A container sees the limit of a parent only in the statistics of its own group.
      (
        "4:memory:/task/container\n",
        [
          "memory/memory.limit_in_bytes": "9223372036854771712\n",
          "memory/memory.stat":
            "cache 1\nhierarchical_memory_limit 536870912\nhierarchical_memsw_limit 2\n",
        ], 536_870_912
      ),
      // The container's group, /docker/abc, is mounted as the root.
      ("4:memory:/docker/abc/sub\n", ["memory/sub/memory.limit_in_bytes": "600\n"], 600),
      ("0::/docker/abc/sub/leaf\n", ["docker/memory.max": "1\n", "sub/memory.max": "800\n"], 800),
      // Another group has the same last name.
      ("0::/a/b\n", ["a/b/cgroup.procs": "", "a/memory.max": "900\n", "b/memory.max": "1\n"], 900),
      ("3:cpu:/a\n", ["memory/a/memory.limit_in_bytes": "100\n"], nil),
    ] as [(String, [String: String], Int?)])
  func theLowestLimitOfAControlGroupAndItsAncestorsCounts(
    groups: String, files: [String: String], expected: Int?
  ) {
    let limit = MemoryLimit.controlGroupByteCount { path in
      path == "/proc/self/cgroup" ? groups : files[String(path.trimmingPrefix("/sys/fs/cgroup/"))]
    }
    #expect(limit == expected)
  }
}
