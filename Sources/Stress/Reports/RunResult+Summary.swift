import Cluster
import Driving

extension RunResult {
  /// What the nodes used: the times of all of them, and the memory of the largest.
  var usage: NodeProcess.Usage {
    nodes.reduce(into: NodeProcess.Usage()) { sum, node in
      let usage = node.ending.usage
      sum.userSeconds += usage.userSeconds
      sum.systemSeconds += usage.systemSeconds
      if let peak = usage.peakMemoryByteCount {
        sum.peakMemoryByteCount = max(sum.peakMemoryByteCount ?? 0, peak)
      }
    }
  }

  /// The options as they were when the run began: also what was chosen for want of an option.
  var repeatableOptions: Options {
    var options = options
    options.program = program
    options.seed = seed
    return options
  }

  /// The command that makes the same requests again.
  var command: String { repeatableOptions.command }
}
