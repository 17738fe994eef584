import MKCluster
import MKExplaining
import MKMaelstromStore
import MKPlatform

// Each operation of the nemesis has two lines in the history, and takes effect between their times. The first
// names the kind of target, and the second maps the chosen nodes to their results:
//
//     {:time 7934138667, :process :nemesis, :f :kill, :value :one}
//     {:time 7995639451, :process :nemesis, :f :kill, :value {"n1" :killed}}
//
// A downtime therefore lasts from the first line of a `:kill` or `:pause` to the second line of the `:start` or
// `:resume`. The results are not documented, so only the names of the nodes are read.

/// The periods in which the nodes of a stored run were killed or paused.
struct Downtimes {
  /// One kill or pause of one node.
  struct Downtime {
    let node: String
    /// `.kill` or `.pause`.
    let kind: FaultKind
    let start: Int64
    /// `nil` if the run ended first.
    var end: Int64?
    /// The first line of the operation that ends the downtime; a restarted node can send messages from then on.
    var earliestEnd: Int64?

    /// `n1 was paused from 1.204518 s until the end of the run`.
    var text: String {
      "\(node) was \(kind == .kill ? "down" : "paused") from \(ExplainedLine.seconds(start)) s until "
        + (end.map { "\(ExplainedLine.seconds($0)) s" } ?? "the end of the run")
    }

    /// The last time at which a new request can go unanswered because of this downtime.
    fileprivate var endOfEffect: Int64 {
      end.map { kind == .pause ? $0 + Int64(FaultKind.resumeNanoseconds) : $0 } ?? .max
    }
  }

  /// The downtimes of each node, in order.
  private var byNode: [String: [Downtime]] = [:]

  init(_ index: HistoryIndex) {
    var firstLine: HistoryLine?
    for (line, value) in index.nemesisLines {
      guard let nodes: [String] = Self.nodes(in: value) else {
        firstLine = line
        continue
      }
      let start: Int64 = firstLine.flatMap { $0.name == line.name ? $0.time : nil } ?? line.time
      for node in nodes { apply(line.name, to: node, from: start, until: line.time) }
      firstLine = nil
    }
  }

  /// All downtimes, by their start.
  var all: [Downtime] {
    byNode.values.joined().sorted { ($0.start, $0.node) < ($1.start, $1.node) }
  }

  /// Returns the kill that has ended the process of a node after this number of restarts, if there is one.
  func kill(of node: String, afterRestarts count: Int) -> Downtime? {
    let kills: [Downtime] = byNode[node]?.filter { $0.kind == .kill } ?? []
    return kills.indices.contains(count) ? kills[count] : nil
  }

  /// Returns the first downtime of a node that can have delayed or lost a request that waited in this period.
  func first(of node: String, during period: ClosedRange<Int64>) -> Downtime? {
    byNode[node]?.first {
      $0.start <= period.upperBound && period.lowerBound <= $0.endOfEffect
    }
  }

  /// Applies an operation of the nemesis to one node.
  ///
  /// A kill also ends a pause, and a killed node cannot be paused: in both cases, its next process runs.
  private mutating func apply(
    _ name: OperationName, to node: String, from start: Int64, until end: Int64
  ) {
    let active: FaultKind? = byNode[node]?.last.flatMap { $0.end == nil ? $0.kind : nil }
    func beginDowntime(_ kind: FaultKind) {
      byNode[node, default: []].append(Downtime(node: node, kind: kind, start: start))
    }
    func endDowntime(at time: Int64) {
      guard let last: Int = byNode[node]?.indices.last else { return }
      byNode[node]?[last].earliestEnd = start
      byNode[node]?[last].end = time
    }
    switch (name, active) {
    case (.pause, nil): beginDowntime(.pause)
    case (.kill, nil): beginDowntime(.kill)
    case (.kill, .pause):
      endDowntime(at: start)
      beginDowntime(.kill)
    case (.start, .kill), (.resume, .pause): endDowntime(at: end)
    default: break
    }
  }

  /// Returns the string keys of a map; `nil` for a value of another form.
  private static func nodes(in value: [UInt8]) -> [String]? {
    guard value.first == UInt8(ascii: "{") else { return nil }
    return try? EDNValue(bytes: value[...]).members().compactMap { name, _ in
      name.hasPrefix("\"") ? PrintableText.of(String(name.dropFirst().dropLast())) : nil
    }
  }
}
