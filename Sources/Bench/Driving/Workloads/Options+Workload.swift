extension Options {
  /// Creates the selected workload.
  package func makeWorkload(seed: UInt64) -> AnyWorkload {
    let workload: AnyWorkload = makeGeneratedWorkload(seed: seed)
    if let replay { workload.prepare(toPlay: replay, self) }
    return workload
  }

  /// Creates the concrete workload for the selected name.
  private func makeGeneratedWorkload(seed: UInt64) -> AnyWorkload {
    switch workload {
    case .kafka: AnyWorkload(KafkaWorkload(kafka, keys, clientCount: clientCount, seed: seed))
    case .echo: AnyWorkload(EchoWorkload(seed: seed))
    case .uniqueIDs: AnyWorkload(UniqueIDsWorkload())
    case .broadcast, .gSet:
      AnyWorkload(
        SetWorkload(isBroadcast: workload == .broadcast, sets, nodeCount: nodeCount, seed: seed))
    case .gCounter, .pnCounter:
      AnyWorkload(CounterWorkload(canFall: workload == .pnCounter, seed: seed))
    case .txnRWRegister, .txnListAppend:
      AnyWorkload(
        TransactionWorkload(hasLists: workload == .txnListAppend, transactions, keys, seed: seed))
    case .linKV:
      AnyWorkload(LinKVWorkload(nodeCount: nodeCount, latency: network.latency, seed: seed))
    }
  }
}
