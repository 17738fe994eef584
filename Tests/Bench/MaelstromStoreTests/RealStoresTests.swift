import Foundation
import Testing

@testable import MaelstromStore

/// Folders that Maelstrom itself has left, if MAELSTROM_STORES names a directory of them.
@Suite struct RealStoresTests {
  private static let folders: [String] = {
    guard let directory = ProcessInfo.processInfo.environment["MAELSTROM_STORES"] else { return [] }
    return StoreFile.names(in: directory).sorted().map { "\(directory)/\($0)" }
      .filter { StoreFile.names(in: $0).contains("results.edn") }
  }()

  @Test(arguments: folders) func agreesWithMaelstrom(folder: String) throws {
    let run = try StoredRun(folder: folder)
    let comparison = VerdictComparison(run.judge(), run)
    let theirs = try #require(run.verdict)
    // If the analysis itself failed, its cause is named instead.
    #expect(comparison.areEqual || !theirs.failures.isEmpty, "\(comparison)")
    #expect(run.unreadableCount == 0)
  }
}
