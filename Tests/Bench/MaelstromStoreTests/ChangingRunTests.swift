import Foundation
import MKChecking
import MKExplaining
import MKPlatform
import TestSupport
import Testing

@testable import MKMaelstromStore
@testable import MKStress

/// Runs whose files change between two passes, as they do while Maelstrom is running.
struct ChangingRunTests {
  enum Change: CaseIterable {
    case grown, grownByHalfALine, halved, emptied, removed, replaced, overwritten

    /// Whether the bytes that were read first are still there, in the file that was opened.
    var keepsContents: Bool { [.grown, .grownByHalfALine, .removed, .replaced].contains(self) }

    func apply(to path: String, other: Data) throws {
      let file = try FileHandle(forUpdating: URL(fileURLWithPath: path))
      defer { try? file.close() }
      let byteCount = try file.seekToEnd()
      switch self {
      case .grown: try file.write(contentsOf: other)
      case .grownByHalfALine: try file.write(contentsOf: other.prefix(10))
      case .halved: try file.truncate(atOffset: byteCount / 2)
      case .emptied: try file.truncate(atOffset: 0)
      case .removed: try FileManager.default.removeItem(atPath: path)
      case .replaced: try other.write(to: URL(fileURLWithPath: path), options: .atomic)
      case .overwritten:
        try file.truncate(atOffset: 0)
        try file.write(contentsOf: other)
      }
    }
  }

  private static let stores = URL(fileURLWithPath: #filePath + "/../../../Fixtures/Stores")
    .standardized

  private func explanation(of path: String) throws -> StoreExplanation {
    StoreExplanation(try StoredRun(RunLocation(path)))
  }

  /// A log in which each value is sent to the same key, at the next offset.
  private func log(ofSending values: ClosedRange<Int>) -> Data {
    let records = values.map {
      LogText.operation("0", ":invoke", ":send", #"[[:send "1" \#($0)]]"#)
        + LogText.operation("0", ":ok", ":send", #"[[:send "1" [\#($0) \#($0)]]]"#)
    }
    return Data(records.joined().utf8)
  }

  /// Explains a run, and explains it again with a change of some files after their first pass.
  private func explanations(of folder: String, _ change: Change, _ others: [String: Data]) throws
    -> (before: String, after: StoreExplanation)
  {
    let before = try explanation(of: folder).text(columnCount: 1000)
    let run = try StoredRun(RunLocation(folder))
    for (name, other) in others { try change.apply(to: "\(folder)/\(name)", other: other) }
    return (before, StoreExplanation(run))
  }

  /// Changes files of a valid or an invalid run, with the contents of the other run.
  private func explanations(of store: String, _ change: Change, _ names: [String]) throws
    -> (before: String, after: StoreExplanation)
  {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    let path = folder.path + "/run"
    try folder.copy(Self.stores.appending(path: store), to: "run")
    let other = Self.stores.appending(path: store == "two-nodes" ? "duplicate-offset" : "two-nodes")
    let contents = try names.map { ($0, try Data(contentsOf: other.appending(path: $0))) }
    return try explanations(of: path, change, Dictionary(uniqueKeysWithValues: contents))
  }

  @Test(arguments: Change.allCases) func aLogThatChangesIsJudgedAsItWasFirstRead(change: Change)
    throws
  {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    try log(ofSending: 1...10).write(to: URL(fileURLWithPath: folder.path + "/jepsen.log"))
    let (before, after) = try explanations(
      of: folder.path, change, ["jepsen.log": log(ofSending: 11...40)])
    let text = after.text(columnCount: 1000)
    #expect(after.comparison.verdict == .unknown && after.anomalies.isEmpty)
    #expect(change.keepsContents ? text == before : text.contains("changed while"), "\(text)")
  }

  @Test(arguments: ["two-nodes", "duplicate-offset"], Change.allCases)
  func aHistoryThatChangesIsJudgedAsItWasFirstRead(store: String, change: Change) throws {
    let (before, after) = try explanations(of: store, change, ["history.edn"])
    let text = after.text(columnCount: 1000)
    #expect(change.keepsContents ? text == before : text.contains("changed while"), "\(text)")
    if !change.keepsContents { #expect(after.comparison.verdict != .valid) }
    if store == "two-nodes" { #expect(after.anomalies.isEmpty, "\(text)") }
  }

  @Test(arguments: ["two-nodes", "duplicate-offset"], Change.allCases)
  func aJournalThatChangesLeavesTheVerdict(store: String, change: Change) throws {
    let names = (0...4).map { "net-journal/\($0).fressian" }
    let (before, after) = try explanations(of: store, change, names)
    #expect(after.comparison.areEqual && !after.html.isEmpty)
    if change.keepsContents { #expect(after.text(columnCount: 1000) == before) }
  }

  @Test func aLogMayEndAtAnyByteAndBeCompletedLater() throws {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    let whole = log(ofSending: 1...3)
    for count in whole.count / 3..<2 * whole.count / 3 {
      try whole.prefix(count).write(to: URL(fileURLWithPath: folder.path + "/jepsen.log"))
      let (before, after) = try explanations(
        of: folder.path, .grown, ["jepsen.log": whole.dropFirst(count)])
      #expect(after.text(columnCount: 1000) == before && after.run.damage.isEmpty, "\(count)")
    }
  }

  @Test(arguments: [true, false]) func aPassEndsAtAHalfLineThatIsCompletedMeanwhile(isLog: Bool)
    throws
  {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    let path = folder.path + "/operations"
    let history = try Data(contentsOf: Self.stores.appending(path: "two-nodes/history.edn"))
    let whole = isLog ? log(ofSending: 1...9) : history
    let lineEnds = whole.indices.filter { whole[$0] == 0x0A }
    // The log ends within its third line. The history lacks only the line ending of its second.
    let count = isLog ? lineEnds[1] + 30 : lineEnds[1]
    try whole.prefix(count).write(to: URL(fileURLWithPath: path))
    var lineCount = 0
    let source = HistorySource(file: try TextFile(path, isRewindable: true), isLog: isLog)
    source.forEachLine { _, _ in
      lineCount += 1
      if lineCount == 2 { try? Change.grown.apply(to: path, other: whole.dropFirst(count)) }
    }
    #expect(lineCount == 2)
  }
}
