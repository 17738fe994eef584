import MKCluster
import MKCommandOptions
import MKDriving

extension OptionSection {
  static let cluster = OptionSection("Cluster")
}

extension Options {
  /// Options for the network and for faults, with Maelstrom's names and meanings if it has them.
  static let clusterRows: [Option<Options>] = [
    .value(
      "--node-count", "N", .cluster, "number of nodes, named n0, n1 and so on (default: 1)",
      .integer(1...Options.nodeCountMax), \.nodeCount),
    .value(
      "--latency", "MS", .cluster, "mean latency of the network (default: 0)",
      .number(0...100_000, of: "milliseconds"), \.network.latency),
    .value(
      "--latency-dist", "SHAPE", .cluster, "constant, uniform or exponential (default: constant)",
      .name, \.network.distribution),
    .value(
      "--delivery", "MODE", .cluster,
      """
      maelstrom: a delayed message blocks those behind it, client requests included; ideal: messages
      do not block each other (default: maelstrom)
      """, .name, \.network.delivery),
    .value(
      "--nemesis", "LIST", .cluster,
      """
      comma-separated faults to inject: partition, kill, pause, one-way (links fail in one
      direction), services (nodes cannot reach lin-kv and the other services)
      """, .faultKinds, \.faults.kinds),
    .value(
      "--nemesis-interval", "SECONDS", .cluster,
      "mean duration of a fault, and mean time between faults (default: 10)",
      .number(0.001...86_400, of: "seconds"), \.faults.interval),
    .flag(
      "--effective-partitions", .cluster, "inject only faults that have an effect",
      \.faults.onlyEffective),
    .value(
      "--loss", "R", .cluster, "share of messages between nodes to drop (default: 0)",
      .number(0...1), \.network.loss),
    .value(
      "--duplicate", "R", .cluster, "share of them to deliver twice (default: 0)",
      .number(0...1), \.network.duplication),
    .value(
      "--reorder", "R", .cluster, "share of them to deliver out of order (default: 0)",
      .number(0...1), \.network.reordering),
    .value(
      "--seq-kv", "MODE", .cluster,
      "how stale reads from seq-kv may be: fresh, maelstrom or worst (default: maelstrom)",
      .name, \.staleness),
    .value(
      "--recovery", "SECONDS", .cluster,
      """
      time to wait before the final reads, if the workload has any (default: 10 after faults or
      timeouts, or if several nodes must converge, as in broadcast; otherwise 0)
      """, .number(0...86_400, of: "seconds"), \.recoverySeconds),
    .flag(
      "--log-net-send", .cluster, "print each message on stderr when it is sent",
      \.trace.showsSent),
    .flag(
      "--log-net-recv", .cluster, "print each message on stderr when it arrives",
      \.trace.showsReceived),
    .flag(
      "--keep-going", .cluster,
      "continue after a node has exited or written a line that Maelstrom rejects",
      \.keepsGoing),
  ]
}

extension OptionForm<Set<FaultKind>> {
  /// A comma-separated list of distinct fault kinds.
  fileprivate static var faultKinds: OptionForm {
    OptionForm(
      expectation: "some of \(FaultKind.allCases.map(\.rawValue).joined(separator: ", "))",
      parse: { text in
        let words = text.split(separator: ",", omittingEmptySubsequences: false)
        let kinds = words.compactMap { word in
          FaultKind(rawValue: word.trimmingPrefix(while: { $0 == " " }).description)
        }
        return kinds.count == words.count && Set(kinds).count == kinds.count ? Set(kinds) : nil
      },
      setting: { kinds in
        kinds.isEmpty
          ? .nothing
          : .text(
            FaultKind.allCases.filter(kinds.contains).map(\.rawValue).joined(separator: ","))
      })
  }
}

extension OptionForm<Concurrency> {
  /// A number of clients, or of clients for each node with an `n` after it.
  static var concurrency: OptionForm {
    let counts: ClosedRange<Int> = 1...100_000
    return OptionForm(
      expectation:
        "a whole number from \(counts.lowerBound) to \(counts.upperBound), "
        + "optionally followed by n for that many per node",
      parse: { text in
        let digits = text.hasSuffix("n") ? text.dropLast() : text[...]
        guard let count = Int(digits), counts.contains(count) else { return nil }
        return text.hasSuffix("n") ? .clientsPerNode(count) : .clients(count)
      },
      setting: { concurrency in
        switch concurrency {
        case .clients(let count): .integer(count)
        case .clientsPerNode(let count): .text("\(count)n")
        }
      })
  }
}
