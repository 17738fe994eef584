import Testing

@testable import MKCommandOptions

@Suite struct CommandLineWordsTests {
  @Test func theProgramNameIsDropped() throws {
    #expect(try CommandLineWords.read(from: ["stress"]) == [])
    #expect(try CommandLineWords.read(from: ["stress", "--count", "1"]) == ["--count", "1"])
  }

  @Test func aMissingCommandLineIsAnError() {
    let error = #expect(throws: UsageError.self) { try CommandLineWords.read(from: []) }
    #expect(error?.message.contains("/proc") == true)
  }
}
