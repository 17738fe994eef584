import Checking
import Cluster
import Driving

extension RunResult {
  /// What the nodes used: the times of all of them, and the memory of the largest.
  var usage: NodeProcess.Usage { nodes.reduce(NodeProcess.Usage()) { $0.adding($1.ending.usage) } }

  /// The options, with the program and the seed that were actually used.
  var repeatableOptions: Options {
    var options = options
    options.program = program
    options.seed = seed
    return options
  }

  /// The command that makes the same requests again.
  var command: String { repeatableOptions.command }

  var programName: String { program.split(separator: "/").last.map(String.init) ?? program }
}

extension LoadFigures {
  /// A row for each kind of operation and one for all: name, count, rate, errors and five latencies.
  func rows(_ number: (Int) -> String) -> [[String]] {
    func row(_ name: String, _ counts: OperationCounts, _ latencies: LatencyRecorder) -> [String] {
      let rate = Quantity.whole(Double(counts.count) / seconds)
      return [name, number(counts.count), number(rate), number(counts.fail + counts.info)]
        + latencies.texts(at: [0.5, 0.9, 0.99, 0.999, 1])
    }
    return occurred.map { row($0.name, $0.counts, $0.latencies) } + [row("all", counts, latencies)]
  }

  /// The nodes' processor time per operation, if the system reports it.
  var nodeTimeText: String? {
    let count = Double(max(operationCount, 1))
    return nodeProcessorSeconds.map { "\(Quantity.fixed($0 * 1e6 / count, digits: 2)) µs" }
  }
}
