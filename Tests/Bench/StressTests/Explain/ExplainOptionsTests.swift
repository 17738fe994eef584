import MKChecking
import MKCommandOptions
import MKExplaining
import Testing

@testable import MKStress

@Suite struct ExplainOptionsTests {
  @Test func oneWordIsTheFolder() throws {
    for (words, folder, report) in [
      ([], nil, nil), (["a"], "a", nil), (["a", "--report", "b"], "a", "b"),
      (["--report", "b", "a"], "a", "b"), (["--report=b", "a"], "a", "b"),
    ] as [([String], String?, String?)] {
      let options = try ExplainOptions.table.parsed(words)
      #expect(options.paths.first == folder && options.reportPath == report, "\(words)")
    }
    #expect(throws: UsageError.self) { try ExplainOptions.table.parse(["a", "b"]) }
    #expect(throws: UsageError.self) { try ExplainOptions.table.parse(["--report"]) }
    #expect(try ExplainOptions.table.parse(["a", "--help"]) == .help)
    let options = try ExplainOptions.table.parsed(["--consistency-models", "snapshot-isolation"])
    #expect(options.models?.strongest == .readAtomic)
  }
}
