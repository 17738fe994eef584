import Platform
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
