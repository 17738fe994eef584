import TestSupport
import Testing

/// Random programs give the same results with Foundation's coders and with ours.
///
/// This runs a million programs of each kind:
///
///     EFFORT=125 scripts/test --release DifferentialTests
@Suite struct DifferentialTests {
  @Test(arguments: [Comparison.Kind.decoding, .encoding])
  func randomProgramsHaveTheResultsOfFoundation(kind: Comparison.Kind) {
    // The listed differences must not exempt most programs.
    check(kind, dropInPercent: 90, plainPercent: 33)
  }

  @Test func noValueIsLostWithoutAnErrorOrAListedRule() {
    // Programs that end with an error have no output to check.
    check(.accounting, dropInPercent: 40, plainPercent: 30)
  }

  private func check(
    _ kind: Comparison.Kind, dropInPercent: Int, plainPercent: Int, test: String = #function
  ) {
    var random = SeededGenerator(test)
    let rounds = Effort.rounds(8_000)
    var (dropInCount, plainCount) = (0, 0)
    for _ in 0..<rounds {
      let comparison = Comparison(seed: random.next(), kind: kind)
      if let difference = comparison.difference {
        Issue.record("\(difference)")
        return
      }
      if comparison.coversDropIn { dropInCount += 1 }
      if comparison.coversPlain { plainCount += 1 }
    }
    #expect(dropInCount > rounds * dropInPercent / 100)
    #expect(plainCount > rounds * plainPercent / 100)
  }

  @Test func shrinkingLeavesOnlyWhatMakesAProgramFail() throws {
    func throwsItself(_ step: Step) -> Bool {
      step.action == .fail || step.body.contains(where: throwsItself)
    }
    var random = SeededGenerator()
    let programs = (0..<500).lazy.map { _ in
      var generator = ProgramGenerator(seed: random.next(), decodes: true)
      return generator.program()
    }
    let program = try #require(Array(programs).first { throwsItself($0.root) })
    let shrunk = program.shrunk { throwsItself($0.root) }
    #expect(shrunk.root.body.map(\.action) == [.fail])
    #expect(shrunk.lateSteps.isEmpty && shrunk.options == ProgramOptions())
    #expect(shrunk.document.text == "0")
  }
}
