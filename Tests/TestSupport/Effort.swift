import Foundation

/// How much work the random tests do, as set by the environment variable `EFFORT`.
///
/// | `EFFORT` | work |
/// |---|---|
/// | not set | a quarter of the rounds and of the slower cases, so that the tests can run after every change |
/// | 1 | all rounds and the slow cases, as in CI |
/// | n | n times the rounds; from 10 on, all cases in place of samples |
public enum Effort {
  private static let factor =
    ProcessInfo.processInfo.environment["EFFORT"].flatMap { Int($0) }.map { max($0, 1) }

  /// Whether tests include their slow cases.
  public static var isFull: Bool { factor != nil }

  /// Whether tests try all cases of what they otherwise sample.
  public static var isExhaustive: Bool { factor ?? 1 >= 10 }

  /// The number of rounds for a test that makes `count` rounds in CI.
  public static func rounds(_ count: Int) -> Int { isFull ? fullRounds(count) : (count + 3) / 4 }

  /// The cases for a test that tries all of them in CI; otherwise a quarter, chosen by the seed.
  public static func cases<Case>(_ all: [Case]) -> [Case] {
    var random = SeededGenerator(seed: TestSeed.value)
    return isFull ? all : Array(all.shuffled(using: &random).prefix(rounds(all.count)))
  }

  /// The number of rounds for a test that needs at least `count`, for example to reach every rare case.
  public static func fullRounds(_ count: Int) -> Int { count * (factor ?? 1) }
}
