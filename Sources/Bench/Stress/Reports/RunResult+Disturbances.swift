import MKCluster
import MKDriving

// The conditions of a run, besides its faults, under which the requests to a correct node may fail.

extension RunResult {
  /// With a higher `--latency`, in milliseconds, a correct node's own timeouts may always fire.
  private static let latencyMax: Double = 100
  /// The machine is overloaded if a thread waited for a processor for this share of the load.
  private static let runQueueShareMin: Double = 0.2

  /// The share of the load for which a node or the bench waited for a processor.
  var runQueueShare: Double { min(figures.runQueueSeconds / figures.seconds, 1) }

  var isMachineOverloaded: Bool { runQueueShare >= Self.runQueueShareMin }

  /// Whether the bench may have delayed or dropped messages at any time of the run.
  private var isNetworkDisturbed: Bool {
    if options.replay != nil { return true }
    guard network.servers.sent > 0 else { return false }
    if case .delayed(let delays)? = options.held, delays != RandomDelays(seed: delays.seed) {
      return true
    }
    return options.network.loss > 0 || options.network.latency > Self.latencyMax
  }

  /// Whether the bench did something that may keep a correct node from answering.
  var areTimeoutsExpected: Bool { !injectedFaults.isEmpty || isNetworkDisturbed }

  /// The outcomes of the requests, without the periods of the failures that the run's conditions explain.
  var excusedRequests: RequestOutcomes {
    let isLate: Bool = violations.count(of: .lateReply) + violations.count(of: .clientGone) > 0
    let isStarved: Bool = isMachineOverloaded && figures.timeoutCount > 0
    var outcomes: RequestOutcomes = requests
    outcomes.excuse(
      by: injectedFaults, in: workload, isDisturbed: isNetworkDisturbed || isLate || isStarved)
    return outcomes
  }
}
