import Foundation
import TestSupport
import Testing

/// A relative data directory works even if the working directory has no usable absolute path.
@Suite(.waiting) struct RelativeDirectoryTests {
  /// Shell commands that enter such a directory; the first has no effect on root.
  private static let entries = [
    "mkdir -p home/project && cd home/project && chmod 0 ..",
    #"name=$(printf 'caf\351') && mkdir $name && cd $name"#,
    // The second name is what the first becomes in a `String`.
    #"name=$(printf 'caf\351') && mkdir $name $(printf 'caf\357\277\275') && cd $name"#,
    #"name=$(printf %0250d 0); for i in $(seq 20); do mkdir $name && cd -P $name; done"#,
  ]

  @Test(arguments: entries)
  func theNodeWritesAndInspectsItsJournal(entry: String) throws {
    let folder = try TemporaryFolder()
    let script = """
      cd "$1" && trap 'chmod -R u+rwx "$1"; rm -rf "$1"' EXIT
      \(entry)
      mkdir data && printf '%s\\n' "$2" | "$0" --quiet --data-dir data && "$0" --inspect data
      """
    let requests = initLine() + "\n" + Turn.send("1", at: 0).requestLine().dropLast()
    let (shell, output) = (Process(), Pipe())
    shell.executableURL = URL(filePath: "/bin/bash")
    shell.arguments = ["-c", script, NodeProcess.path, folder.path, requests]
    (shell.standardOutput, shell.standardError) = (output, output)
    try shell.run()
    let text = String(
      decoding: try output.fileHandleForReading.readToEnd() ?? Data(), as: UTF8.self)
    shell.waitUntilExit()
    #expect(shell.terminationStatus == 0 && text.contains("send_ok"), "\(text)")
    #expect(text.hasSuffix("whole\n"), "\(text)")
  }
}
