import MKCommandOptions
import TestSupport
import Testing

@testable import MKChallenges

@Suite struct CommandTests {
  @Test(arguments: Challenge.all.map(\.name))
  func everyChallengeIsFoundByItsNameAndListed(_ name: String) throws {
    guard case .run(let challenge, let options) = try Command([name]) else {
      Issue.record("\(name) does not run")
      return
    }
    #expect(challenge.name == name)
    #expect(options == Options())
    let helps = try [["--help"], [name, "--help"]].map(text)
    #expect(helps[0].contains("\n  \(name) ") && helps[1].hasPrefix("\(name): "))
    #expect(helps.flatMap(HelpLayout.problems) == [])
  }

  @Test(arguments: [
    ([], "missing the name"), (["nonsense"], "unknown challenge \"nonsense\""),
    (["Echo"], "unknown challenge \"Echo\""), (["--window"], "unknown challenge \"--window\""),
    (["echo", "twice"], "\"twice\""), (["echo", "--loud"], "--loud"),
  ])
  func anInvalidCommandLineIsReported(_ words: [String], _ expected: String) {
    let error = #expect(throws: UsageError.self) { _ = try Command(words) }
    #expect(error?.message.contains(expected) == true)
  }

  private func text(of words: [String]) throws -> String {
    guard case .print(let text) = try Command(words) else { return "" }
    return text
  }
}
