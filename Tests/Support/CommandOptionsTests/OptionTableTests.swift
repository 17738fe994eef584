import Testing

@testable import MKCommandOptions

/// Options can be formatted as an equivalent command line.
@Suite struct OptionTableTests {
  @Test(arguments: [
    ["--count", "3"], ["--limit", "5"], ["--share", "1e-05"],
    ["--seed-of-all-random-numbers", "0"],
    ["--path=-x"], ["--path", "a=b"], ["--color", "green"], ["--quiet"],
    ["--word", "b", "--word", "a", "--word", "b"], ["--depth", "0"],
    ["--count", "1", "--path=--help", "--quiet", "--word=-", "--depth", "5"],
  ])
  func parsedWordsRoundTrip(words: [String]) throws {
    guard case .run(let options) = try SampleOptions.table.parse(words) else {
      Issue.record("\(words) asks for no run")
      return
    }
    #expect(options != SampleOptions())
    #expect(SampleOptions.table.words(for: options) == words)
  }
}
