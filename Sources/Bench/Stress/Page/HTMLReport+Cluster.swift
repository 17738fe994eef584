import Explaining
import Cluster
import Driving

// The tables of a cluster: resources, messages and injected faults.

extension HTMLReport {
  /// Links are listed one by one up to this number, which ten nodes have.
  private static let linkCountTold = 90

  var cluster: String {
    guard result.options.nodeCount > 1 || result.network.servers.sent > 0 else { return "" }
    return """
      <section>
      <h2>Cluster</h2>
      \(nodes)
      \(messages)
      \(injectedFaults)
      </section>
      """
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
    return HTML.table(["node", "user", "system", "peak memory", "lives"], rows)
  }

  private var messages: String {
    let network = result.network
    let head = [
      "messages", "sent", "an operation", "delivered", "lost to cuts", "lost by chance",
      "to nodes that were down", "sent twice", "overtaken",
    ]
    var rows = [
      row("all", network.all), row("clients", network.clients),
      row("servers: nodes and services", network.servers),
    ]
    for (name, counts) in zip(result.messageKinds, network.byKind) where counts.sent > 0 {
      rows.append(row("of type \(name)", counts))
    }
    let links = network.usedLinks.map { row("\($0.source) → \($0.destination)", $0.counts) }
    if links.count <= Self.linkCountTold { rows += links }
    return HTML.table(head, rows)
  }

  private var injectedFaults: String {
    guard let summary = InjectedFaultCounts.text(result.injectedFaults) else { return "" }
    let rows = result.injectedFaults.map { fault in
      let end = fault.end.map { Quantity.duration($0) } ?? "to the end"
      return [fault.event.kind.rawValue, Quantity.duration(fault.start), end, fault.event.text]
    }
    return "<p class=\"note\">\(HTML.escape(summary))</p>"
      + HTML.table(["fault", "from", "to", "what"], rows)
  }

  private func row(_ name: String, _ counts: MessageCounts) -> [String] {
    let share = judgement.perOperation(counts).map { Quantity.fixed($0, digits: 3) } ?? "–"
    let fates = [
      counts.delivered, counts.lostToPartitions, counts.lostByChance, counts.lostToKills,
      counts.duplicated, counts.reordered,
    ]
    return [name, Quantity.grouped(counts.sent), share] + fates.map(Quantity.grouped)
  }
}
