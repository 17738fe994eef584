import Foundation
import Testing

/// The simulation checks what the manual promises, sentence by sentence.
@Suite struct ClusterRuleTests {
  /// Returns the sentences and the table rows of a section of docs/node.md, without markup.
  private func sentences(under heading: String) throws -> [String] {
    let page = URL(filePath: #filePath).deletingLastPathComponent()
      .appending(path: "../../../docs/node.md").standardizedFileURL
    let lines = try String(contentsOf: page, encoding: .utf8).components(separatedBy: "\n")
    let start = try #require(lines.firstIndex(of: "### \(heading)"))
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

  @Test func everySentenceHasARuleAndEveryRuleItsSentences() throws {
    let sentences = try ["Guarantees", "Recovery from data loss", "Sync policies"]
      .flatMap(sentences)
    let beginnings = ClusterRule.allCases.flatMap(\.sentences)
    for sentence in sentences {
      #expect(beginnings.contains { sentence.hasPrefix($0) }, "no rule checks: \(sentence)")
    }
    for beginning in beginnings {
      #expect(sentences.contains { $0.hasPrefix(beginning) }, "not in the manual: \(beginning)")
    }
  }
}
