import Testing

@testable import Driving
@testable import Stress

@Suite struct RunComparisonTests {
  @Test(arguments: [
    ([100.0, 101, 99, 100], [200.0, 201, 199, 200], ""),
    ([100.0, 101, 99, 100], [100.0, 101, 99, 101], ", noise"),
    ([50.0, 150, 100, 80], [90.0, 160, 130, 60], ", noise"),
    ([100.0, 101], [200.0, 201, 199, 200], ", too short to tell"),
    ([5.0, 5, 5], [6.0, 6, 6], ""),
  ])
  func aDifferenceWithinTheSpreadOfTheSecondsIsNoise(
    old: [Double], new: [Double], meaning: String
  ) {
    #expect(RunComparison.meaning(old, new) == meaning)
    #expect(RunComparison.meaning(new, old) == meaning)
  }

  @Test(arguments: [
    (100.0, 150.0, "+50.0 %"), (100, 50, "-50.0 %"), (3, 3, ""), (0, 4, "from nothing"),
    (4, 0, "-100.0 %"), (0, 0, ""),
  ])
  func aChangeIsToldInPercent(old: Double, new: Double, text: String) {
    #expect(RunComparison.change(from: old, to: new) == text)
  }
}
