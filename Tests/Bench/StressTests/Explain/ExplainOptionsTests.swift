import CommandOptions
import Testing

@testable import Stress

@Suite struct ExplainOptionsTests {
  @Test func oneWordIsTheFolder() throws {
    for (words, folder, report) in [
      ([], "store/latest", nil), (["a"], "a", nil), (["a", "--report", "b"], "a", "b"),
      (["--report", "b", "a"], "a", "b"), (["--report=b", "a"], "a", "b"),
    ] as [([String], String, String?)] {
      let options = try ExplainOptions.table.parsed(words)
      #expect(options.folder == folder && options.reportPath == report, "\(words)")
    }
    #expect(throws: UsageError.self) { try ExplainOptions.table.parse(["a", "b"]) }
    #expect(throws: UsageError.self) { try ExplainOptions.table.parse(["--report"]) }
    #expect(try ExplainOptions.table.parse(["a", "--help"]) == .help)
  }
}
