import Platform

/// What went wrong in a simulation, with the seed that repeats it.
public struct SimulationFailure: Error, CustomStringConvertible {
  /// The seed of the network.
  public let seed: UInt64
  /// When it was noticed, in virtual time.
  public let time: Duration
  /// The kind of error.
  public let cause: any Error

  /// What went wrong, when, and how to repeat it.
  public var description: String {
    "seed \(seed), after \(time): \(cause) (SEED=\(seed) in the environment repeats it)"
  }
}

/// A requirement that a simulation did not meet.
public struct UnmetRequirement: Error, CustomStringConvertible {
  /// What was found instead.
  public let description: String
}

extension Network {
  /// Runs a test on one network after the other, each with another seed.
  ///
  /// In the environment, `SEED` runs this seed alone, `FIRST_SEED` is the first one, and `SIMULATIONS` their
  /// number.
  ///
  /// - Parameters:
  ///   - count: how many seeds to run, unless the environment says it.
  ///   - nodeCount: how many nodes each network has.
  ///   - test: runs on each network; an error ends the test.
  /// - Throws: `SimulationFailure`, with the seed.
  public static func simulate(
    seeds count: Int, nodes nodeCount: Int, options: NodeOptions = NodeOptions(),
    _ program: @escaping @Sendable (isolated Node) throws -> Void,
    _ test: (Network) throws -> Void
  ) throws {
    let given = Environment["SEED"].flatMap { UInt64($0) }
    let first = given ?? Environment["FIRST_SEED"].flatMap { UInt64($0) } ?? 1
    let seedCount = given == nil ? Environment["SIMULATIONS"].flatMap { UInt64($0) } : 1
    for seed in first..<first + (seedCount ?? UInt64(count)) {
      let network = try simulated(seed: seed, nodes: nodeCount, options: options, program)
      do {
        try test(network)
      } catch {
        throw SimulationFailure(seed: seed, time: network.time, cause: error)
      }
    }
  }

  /// Ends the test if a condition does not hold.
  ///
  /// - Throws: `UnmetRequirement`, with what was found instead.
  public func require(_ condition: Bool, _ otherwise: @autoclosure () -> String) throws {
    guard condition else { throw UnmetRequirement(description: otherwise()) }
  }
}
