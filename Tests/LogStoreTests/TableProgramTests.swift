import Foundation
import TestSupport
import Testing

@testable import LogStore

/// Random programs of operations give the same results as the naive twin.
///
/// Method: see `TableProgram`. A failing program is printed, so that it can be added to the seeds
/// of the fuzz target. All seeds are run here too.
@Suite struct TableProgramTests {
  @Test(arguments: [(40, 60), (1, 1_000)])
  func randomProgramsAgreeWithTheNaiveTwin(count: Int, operationCount: Int) {
    var random = SeededGenerator()
    for _ in 0..<Effort.rounds(count) {
      let program = (0..<6 * operationCount).map { _ in UInt8.random(in: 0...255, using: &random) }
      let mismatch = TableProgram.firstMismatch(in: program, operationCountMax: operationCount)
      #expect(mismatch == nil, "\(program)")
    }
  }

  @Test func theSeedsOfTheFuzzTargetAgreeWithTheNaiveTwin() throws {
    let root = URL(filePath: #filePath).appending(path: "../../..").standardized
    let seeds = try FileManager.default.contentsOfDirectory(
      at: root.appending(path: "Fuzz/seeds/FuzzLogStore"), includingPropertiesForKeys: nil)
    #expect(seeds.count >= 9)
    for seed in seeds {
      let program = Array(try Data(contentsOf: seed))
      let mismatch = TableProgram.firstMismatch(in: program, operationCountMax: 100)
      #expect(mismatch == nil, "\(seed.lastPathComponent)")
    }
  }
}
