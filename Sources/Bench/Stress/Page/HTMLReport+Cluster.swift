import MKCluster
import MKDriving
import MKExplaining

// The tables of a cluster: resources, messages and injected faults.

extension HTMLReport {
  /// Links are listed one by one up to this number, which ten nodes have.
  private static let listedLinkCountMax = 90

  var cluster: String {
    guard result.options.nodeCount > 1 || result.network.servers.sent > 0 else { return "" }
    return HTML.section("Nodes", [nodes]) + HTML.section("Messages", [messages]) + injectedFaults
  }

  private var nodes: String {
    let rows = result.nodes.map { node in
      let usage = node.ending.usage
      return [
        node.name,
        Quantity.fixed(usage.userSeconds, digits: 2) + " s",
        Quantity.fixed(usage.systemSeconds, digits: 2) + " s",
        usage.peakMemoryByteCount.map(Quantity.size) ?? "unknown", String(node.startCount),
      ]
    }
    return HTML.table(["node", "user", "system", "peak memory", "incarnations"], rows)
  }

  private var messages: String {
    let network = result.network
    let head = [
      "", "sent", "per operation", "delivered", "lost to partitions", "dropped at random",
      "receiver down", "duplicated", "reordered",
    ]
    var rows = [
      row("all", network.all), row("clients", network.clients),
      row("nodes and services", network.servers),
    ]
    for (name, counts) in zip(result.messageKinds, network.byKind) where counts.sent > 0 {
      rows.append(row("type \(name)", counts))
    }
    let links = network.usedLinks.map { row("\($0.source) → \($0.destination)", $0.counts) }
    if links.count <= Self.listedLinkCountMax { rows += links }
    // Ways of losing or disturbing a message that never occurred get no column.
    let columns: [Int] = head.indices.filter { $0 < 4 || rows[0][$0] != "0" }
      .filter { judgement.hasLoad || head[$0] != "per operation" }
    return HTML.table(columns.map { head[$0] }, rows.map { row in columns.map { row[$0] } })
  }

  private var injectedFaults: String {
    guard !result.injectedFaults.isEmpty else { return "" }
    let rows = result.injectedFaults.map { fault in
      let end = fault.end.map { Quantity.duration($0) } ?? "the end"
      return [fault.event.kind.rawValue, Quantity.duration(fault.start), end, fault.event.text]
    }
    return HTML.section(
      "Injected faults", [HTML.table(["fault", "from", "to", "effect"], rows, isProse: true)])
  }

  private func row(_ name: String, _ counts: MessageCounts) -> [String] {
    let share = judgement.perOperation(counts).map { Quantity.fixed($0, digits: 3) } ?? "–"
    let outcomes = [
      counts.delivered, counts.lostToPartitions, counts.lostByChance, counts.lostToKills,
      counts.duplicated, counts.reordered,
    ]
    return [name, Quantity.grouped(counts.sent), share] + outcomes.map(Quantity.grouped)
  }
}
