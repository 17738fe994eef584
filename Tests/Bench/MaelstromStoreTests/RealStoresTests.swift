import Foundation
import MKChecking
import MKExplaining
import Testing

@testable import MKMaelstromStore
@testable import MKStress

/// Runs written by Maelstrom itself: those in Tests/Fixtures/Stores, or in `MAELSTROM_STORES`.
@Suite struct RealStoresTests {
  private static let directory =
    ProcessInfo.processInfo.environment["MAELSTROM_STORES"]
    ?? URL(fileURLWithPath: #filePath + "/../../../Fixtures/Stores").standardized.path
  private static let folders: [String] = StoreFile.names(in: directory).sorted()
    .map { "\(directory)/\($0)" }.filter { !StoreFile.names(in: $0).isEmpty }

  @Test func thereAreRuns() { #expect(!Self.folders.isEmpty) }

  @Test(arguments: folders) func agreesWithMaelstrom(folder: String) throws {
    let run = try StoredRun(RunLocation(folder))
    let comparison = VerdictComparison(run.judge(), run)
    #expect(run.damage.sentences == [] && run.fileProblems == [])
    guard let theirs = run.verdict else {
      #expect(comparison.verdict != .valid)
      return
    }
    // If the analysis itself failed, its cause is named instead.
    #expect(comparison.areEqual || !theirs.failures.isEmpty, "\(comparison.reasons)")
    #expect(run.journal.isComplete)
    #expect(run.log == nil || run.inferredModel == nil)
  }
}
