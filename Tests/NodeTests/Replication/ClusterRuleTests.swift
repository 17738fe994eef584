import Foundation
import Testing

/// The simulation checks what the manual promises, sentence by sentence.
@Suite struct ClusterRuleTests {
  /// Returns the sentences and the table rows of a section of the manual, without markup.
  private func sentences(under heading: String, in name: String = "node") throws -> [String] {
    let page = URL(filePath: #filePath).deletingLastPathComponent()
      .appending(path: "../../../docs/\(name).md").standardizedFileURL
    let lines = try String(contentsOf: page, encoding: .utf8).components(separatedBy: "\n")
    let start = try #require(lines.firstIndex { $0.hasSuffix("## \(heading)") })
    var text = ""
    for line in lines[(start + 1)...].prefix(while: { !$0.hasPrefix("#") }) {
      if line.hasPrefix("|") {
        // The first two rows of a table are its head.
        text += line.hasPrefix("|-") || line.hasPrefix("| `--") ? "" : "\n\(line.dropFirst())\n"
      } else {
        text += line.isEmpty ? "\n" : line.replacing(/^(-|\d\.)\s/, with: "\n") + " "
      }
    }
    return text.replacing(/[`*\[]|\]\(.*?\)/, with: "").split(separator: /\n|\. +/)
      .map { $0.split(separator: " ").joined(separator: " ") }.filter { !$0.isEmpty }
  }

  private func expect(_ sentences: [String], haveExactly beginnings: [String]) {
    for sentence in sentences {
      #expect(beginnings.contains { sentence.hasPrefix($0) }, "not in the checker: \(sentence)")
    }
    for beginning in beginnings {
      #expect(sentences.contains { $0.hasPrefix(beginning) }, "not in the manual: \(beginning)")
    }
  }

  @Test func everySentenceHasARuleAndEveryRuleItsSentences() throws {
    let headings = [
      "Guarantees", "Stopping a node", "Recovery from data loss", "Conflicts", "Sync policies",
    ]
    expect(
      try headings.flatMap { try sentences(under: $0) },
      haveExactly: ClusterRule.allCases.flatMap(\.sentences))
  }

  @Test func theExemptionsOfTheCheckerAreTheExceptionsOfTheManual() throws {
    let common = try sentences(under: "What is not guaranteed")
      .drop { !$0.hasSuffix("causes exceptions:") }.dropFirst()
      .filter { !$0.hasPrefix("Further exceptions") }
    let rare = try sentences(under: "Exceptions to the guarantees", in: "formats").dropFirst()
    // This case needs no exemption, because no plan combines overlapping losses with a shared link.
    let notSimulated = [
      "A node loses data while it returns records", "The peer's recovery can then end",
      "If the network delivers them after that",
    ]
    expect(
      common + rare, haveExactly: ClusterExemption.allCases.flatMap(\.sentences) + notSimulated)
  }
}
