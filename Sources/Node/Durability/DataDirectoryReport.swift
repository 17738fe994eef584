import LogStore
import MKPlatform

/// The output of `--inspect`: the contents and the state of each journal in a data directory.
struct DataDirectoryReport {
  /// The report, without a final line feed.
  let text: String
  /// Whether every journal can be opened.
  let isIntact: Bool

  /// Reads all journals in `directory`, and changes nothing.
  ///
  /// A journal that cannot be read is reported with the cause.
  ///
  /// - Throws: if `directory` itself cannot be read.
  init(of directory: String) throws(JournalError) {
    let names = try Journal.namesToInspect(in: directory)
    var lines: [String] = []
    var isIntact = true
    for name in names {
      if !lines.isEmpty { lines.append("") }
      var visitor = MembersVisitor()
      let journal: JournalInspection
      do {
        journal = try Journal.inspect(in: directory, named: name, handingTo: &visitor)
      } catch {
        lines.append(error.description)
        if let advice: String = NodeDirectory.brokenLink(name, in: directory) {
          lines.append("  " + advice)
        }
        isIntact = false
        continue
      }
      lines += Self.lines(about: journal, visitor.members)
      if journal.refusal != nil { isIntact = false }
      if let advice = NodeDirectory.wrongName(name, in: directory, ownedBy: journal.owner) {
        lines.append("  " + advice)
        isIntact = false
      }
    }
    let advice = NodeDirectory.mistakenForDataDirectory(directory)
    if let advice { lines.append(advice) }
    if lines.isEmpty { lines = ["there is no journal in \(directory)"] }
    text = lines.map { PrintableText.of($0) }.joined(separator: "\n")
    self.isIntact = isIntact && advice == nil
  }

  private static func lines(about journal: JournalInspection, _ members: NodeMembers?) -> [String] {
    var lines: [String] = []
    let owner = journal.owner.map { "journal of \(String(decoding: $0, as: UTF8.self))" }
    lines.append("\(journal.path): \(owner ?? "journal of an unknown node")")
    if let members, members.names.count > 1 { lines.append("  one of the nodes \(members)") }
    if let missing = journal.missingFileNumber {
      lines.append("  file \(missing) is missing")
    }
    lines.append(row("file", "bytes", "frames", "records", "commits", "others") + "  state")
    for file in journal.files {
      let name = String(file.path.dropFirst(journal.path.count + 1))
      lines.append(
        row(name, file.byteCount, file.frameCount, file.counts) + "  " + word(for: file.state))
    }
    if journal.files.count > 1 {
      lines.append(row("all", journal.byteCount, journal.frameCount, journal.counts))
    }
    lines.append("  " + verdict(on: journal))
    return lines
  }

  private static func row(
    _ name: String, _ byteCount: Int, _ frameCount: Int, _ counts: JournalCounts
  ) -> String {
    row(
      name, String(byteCount), String(frameCount), String(counts.recordCount),
      String(counts.commitCount), String(counts.otherCount))
  }

  private static func row(_ name: String, _ numbers: String...) -> String {
    let widths = [12, 9, 10, 10, 9]
    func padding(_ text: String, _ width: Int) -> String {
      String(repeating: " ", count: max(1, width - text.utf8.count))
    }
    return zip(numbers, widths).reduce("  " + name + padding(name, 20)) { line, column in
      line + padding(column.0, column.1) + column.0
    }
  }

  private static func word(for state: JournalFileReport.State) -> String {
    switch state {
    case .whole: "whole"
    case .torn: "torn"
    case .refused(.damaged): "damaged"
    case .refused: "unreadable"
    }
  }

  private static func verdict(on journal: JournalInspection) -> String {
    if let refusal = journal.refusal {
      // The repair of a damaged file truncates it, so a lack of memory or a failed read must not look like damage.
      guard case .damaged = refusal else { return "unreadable, but may be intact: \(refusal)" }
      return "damaged; a node will refuse to open it: \(refusal)"
    }
    guard let tornTail = journal.tornTail else { return "whole" }
    return "torn at its end; a node will truncate the last \(tornTail.byteCount) bytes, from byte "
      + "\(tornTail.position) of \(tornTail.file): \(tornTail.reason)"
  }
}

/// Accepts all entries, and remembers the members of the cluster.
private struct MembersVisitor: JournalVisitor {
  var members: NodeMembers?

  mutating func takeRecord(_ payload: RawSpan, of key: RawSpan, at offset: Offset) -> Bool {
    true
  }

  mutating func takeCommit(_ offset: Offset, of key: RawSpan) -> Bool { true }

  mutating func take(_ kind: JournalEntryKind, _ bytes: RawSpan) -> Bool {
    if kind == .members, members == nil { members = NodeMembers(bytes.copy) }
    return true
  }
}
