import MKPlatform

/// Maps each process of the history to its client number on the wire and to its node.
package struct ProcessParties {
  private var clients: [Int32: UInt32] = [:]
  private var nodes: [Int: (name: NameNumber, number: UInt16)] = [:]
  private let concurrency: Int
  private let nodeCount: Int

  /// - Parameter nodeCount: how many nodes the log lists, for workers whose messages are missing.
  init(_ index: HistoryIndex, _ links: OperationLinks, _ journal: NetJournal, nodeCount: Int) {
    concurrency = links.concurrency
    self.nodeCount = max(nodeCount, 1)
    var withoutRequests: Set<Int32> = []
    for operation in index.operations where clients[operation.process] == nil {
      guard let first = operation.calls.first else {
        withoutRequests.insert(operation.process)
        continue
      }
      let call = journal.calls[operation.worker][first]
      clients[operation.process] = call.client
      nodes[Int(operation.process) % concurrency] = (call.node, journal.nodeNumber(call.node))
    }
    // A process that sent no request has no name on the wire, so it gets an unused number.
    var next = (journal.calls.lazy.joined().map(\.client).max() ?? 0) + 1
    for process in withoutRequests.sorted(on: \.self) where clients[process] == nil {
      clients[process] = next
      next += 1
    }
  }

  package func client(of process: Int32) -> UInt32 { clients[process] ?? UInt32(process) }

  package func node(of process: Int32) -> UInt16 {
    let worker: Int = Int(process) % concurrency
    return nodes[worker]?.number ?? UInt16(clamping: worker % nodeCount)
  }

  /// The name of a process's node; `nil` if the journal has no request of its worker.
  package func nodeName(of process: Int32) -> NameNumber? {
    nodes[Int(process) % concurrency]?.name
  }
}
