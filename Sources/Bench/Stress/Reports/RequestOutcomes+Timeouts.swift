import MKDriving
import MKExplaining

// One success keeps a type of request from being unserved, and Maelstrom accepts any number of timeouts. A
// handler that seldom answers therefore shows only in these sentences.

extension RequestOutcomes {
  /// A sentence for each type of request whose timeouts deserve a warning.
  ///
  /// - Parameters:
  ///   - unserved: the types that other sentences name already.
  ///   - areExpected: whether the run had faults or delays. Most requests of a type must then have timed out.
  func timeoutWarnings(besides unserved: [UnservedRequests], areExpected: Bool) -> [String] {
    let named: [String] = unserved.flatMap(\.rpcs).map { "\($0.type)" }
    return rpcs.indices.compactMap { rpc in
      let type: String = "\(rpcs[rpc].type)"
      var tally: Tally = Tally()
      for node in 0..<nodeCount { tally.add(self[rpc, node]) }
      guard let timeoutCount: Int = tally.failures[.timeout], !named.contains(type) else {
        return nil
      }
      let count: Int = tally.okCount + tally.failureCount
      if areExpected, 2 * timeoutCount <= count { return nil }
      let total: String = Quantity.counted(count, "\(type) request")
      return "\(Quantity.grouped(timeoutCount)) of \(total) timed out."
    }
  }
}
