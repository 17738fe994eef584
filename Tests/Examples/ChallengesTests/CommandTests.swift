import CommandOptions
import Testing

@testable import Challenges

@Suite struct CommandTests {
  @Test(arguments: Challenge.all.map(\.name))
  func everyChallengeIsFoundByItsNameAndListed(_ name: String) throws {
    guard case .run(let challenge, let options) = try Command([name]) else {
      Issue.record("\(name) does not run")
      return
    }
    #expect(challenge.name == name)
    #expect(options == Options())
    #expect(try text(of: ["--help"]).contains("\n  \(name) "))
    #expect(try text(of: [name, "--help"]).hasPrefix("\(name): "))
  }

  @Test(arguments: [
    ([], "which challenge"), (["nonsense"], "no challenge \"nonsense\""),
    (["Echo"], "no challenge \"Echo\""), (["--window"], "no challenge \"--window\""),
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
