extension Options {
  /// Makes the workload that was chosen.
  ///
  /// This is the only place that knows all workloads by their types.
  package func makeWorkload(seed: UInt64) -> AnyWorkload {
    switch workload {
    case .kafka: AnyWorkload(KafkaWorkload(kafka, keys, clientCount: clientCount, seed: seed))
    case .echo: AnyWorkload(EchoWorkload(seed: seed))
    case .uniqueIDs: AnyWorkload(UniqueIDsWorkload())
    case .broadcast: AnyWorkload(BroadcastWorkload(sets, nodeCount: nodeCount, seed: seed))
    case .gSet: AnyWorkload(GrowOnlySetWorkload(sets, nodeCount: nodeCount, seed: seed))
    case .gCounter: AnyWorkload(GrowOnlyCounterWorkload(seed: seed))
    case .pnCounter: AnyWorkload(UpAndDownCounterWorkload(seed: seed))
    case .txnRWRegister:
      AnyWorkload(TransactionWorkload<RegisterKeys>(transactions, keys, seed: seed))
    case .txnListAppend: AnyWorkload(TransactionWorkload<ListKeys>(transactions, keys, seed: seed))
    case .linKV:
      AnyWorkload(LinKVWorkload(nodeCount: nodeCount, latency: network.latency, seed: seed))
    }
  }
}
