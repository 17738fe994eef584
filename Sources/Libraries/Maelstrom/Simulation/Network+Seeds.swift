import MKPlatform

/// A failure of a simulation, with the seed that reproduces it.
public struct SimulationFailure: Error, CustomStringConvertible {
  /// The seed of the network that failed.
  public let seed: UInt64
  /// The virtual time at which the failure was detected.
  public let time: Duration
  /// The error that the test threw.
  public let cause: any Error

  /// A description of the failure, its time, and how to reproduce it.
  public var description: String {
    "seed \(seed), after \(time): \(cause) (SEED=\(seed) in the environment repeats it). "
      + "It may not repeat if the code starts a plain Task, or iterates over a Dictionary or a Set."
  }
}

/// The error that `Network.require` throws when its condition is false.
public struct UnmetRequirement: Error, CustomStringConvertible {
  /// The message that was passed to `Network.require`.
  public let description: String
}

extension Network {
  /// Runs a test on a series of simulated networks, each with a different seed.
  ///
  /// Environment variables override the seeds: `SEED` runs that seed only, `FIRST_SEED` sets the first seed,
  /// and `SIMULATIONS` sets the number of seeds.
  ///
  /// - Parameters:
  ///   - count: the number of seeds to run, unless the environment overrides it.
  ///   - nodeCount: the number of nodes in each network.
  ///   - options: the options of each node.
  ///   - program: registers the handlers and timers of each node.
  ///   - test: runs once for each network; the first error that it throws ends the series.
  /// - Throws: `SimulationFailure`, with the seed, if `test` throws; any error that `program` throws while a
  ///   network is being created.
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

  /// Fails the test if a condition is false.
  ///
  /// - Throws: `UnmetRequirement`, with `otherwise` as its description.
  public func require(_ condition: Bool, _ otherwise: @autoclosure () -> String) throws {
    guard condition else { throw UnmetRequirement(description: otherwise()) }
  }
}
