import Foundation
import MKLinePipeline
import TestSupport
import Testing

@Suite(.waiting) struct StandardErrorTests {
  /// The number of write calls that this thread has made (proc(5)); nil if the kernel does not count them.
  fileprivate static var writeCount: Int? {
    let text = try? String(contentsOfFile: "/proc/thread-self/io", encoding: .utf8)
    return text?.firstMatch(of: /syscw: (\d+)/).flatMap { Int($0.1) }
  }

  /// Another process could append its own line between two writes.
  @Test(.enabled(if: writeCount != nil)) func aLongLineGoesToAFileInOneWrite() async {
    await #expect(processExitsWith: .success) {
      let folder = try TemporaryFolder()
      let path = folder.path + "/log"
      dup2(open(path, O_WRONLY | O_CREAT | O_APPEND, 0o600), STDERR_FILENO)
      let line = String(repeating: "x", count: 20_000)
      let before = try #require(StandardErrorTests.writeCount)
      let isWritten = StandardError.write(line)
      let after = try #require(StandardErrorTests.writeCount)
      #expect(isWritten && after - before == 1)
      #expect(try String(contentsOfFile: path, encoding: .utf8) == line + "\n")
      withExtendedLifetime(folder) {}
    }
  }
}
