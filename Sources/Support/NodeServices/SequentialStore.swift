import MKPlatform

// The states of the store are numbered 0, 1, 2, …; state 0 is empty. The store records the last state that
// each client observed and never serves that client from an older one. All observations therefore fit one
// total order of operations that respects each client's own order.
//
// A request is first applied to a state that the client may observe. If it changes nothing there (a read, a
// failed compare-and-set, a write of the existing value), that possibly stale reply is returned. Otherwise
// the request is applied to the newest state, which creates a new state.
//
// Each key has a list of versions, tagged with the state that created them. A state is thus only a number,
// and retaining an old one does not copy the keys.

/// Maelstrom's `seq-kv`: sequentially consistent, so that reads may be stale.
package struct SequentialStore: Sendable {
  /// The policy that selects one of the states that a client may observe.
  package enum Staleness: String, CaseIterable, Sendable {
    /// The newest state, which makes the service linearizable.
    case fresh
    /// A random one of the last 32 states, as in Maelstrom.
    ///
    /// Maelstrom retains 32 states in a ring buffer. It can serve a client that is further behind out of
    /// order, which violates its own guarantee. Here such a client is served from the retained states only.
    case maelstrom
    /// The oldest state, which exposes in one run the violations that otherwise appear only by chance.
    case worst
  }

  /// The number of states that Maelstrom retains.
  private static let retainedStateCount = 32

  private struct Version {
    let state: Int
    let value: ServiceValue
  }

  private let staleness: Staleness
  private var random: SplitMix64
  private var versions: [ServiceValue: [Version]] = [:]
  private var newestState = 0
  private var seenStates: [String: Int] = [:]

  package init(_ staleness: Staleness, seed: UInt64) {
    self.staleness = staleness
    random = SplitMix64(seed: seed)
  }

  package mutating func answer(_ request: KeyValueRequest, from client: String) -> KeyValueReply {
    let state = drawState(for: client)
    var past = value(of: request.key, in: state)
    let before = past
    let reply = request.apply(to: &past)
    guard past != before else {
      seenStates[client] = state
      return reply
    }
    var present = value(of: request.key, in: newestState)
    let newest = request.apply(to: &present)
    newestState += 1
    seenStates[client] = newestState
    if let value = present {
      Self.append(
        Version(state: newestState, value: value), to: &versions[request.key, default: []],
        oldestVisibleState: staleness == .worst ? 0 : newestState - Self.retainedStateCount + 1)
    }
    return newest
  }

  /// Appends a version, and drops versions that no client can observe any more.
  ///
  /// Versions are dropped in batches, so a write takes amortized constant time.
  private static func append(
    _ version: Version, to versions: inout [Version], oldestVisibleState: Int
  ) {
    versions.append(version)
    guard versions.count > retainedStateCount * 2,
      versions[retainedStateCount].state <= oldestVisibleState
    else { return }
    versions.removeFirst(retainedStateCount)
  }

  private mutating func drawState(for client: String) -> Int {
    let oldest = seenStates[client] ?? 0
    switch staleness {
    case .fresh: return newestState
    case .worst: return oldest
    case .maelstrom:
      let first = max(oldest, newestState - Self.retainedStateCount + 1)
      return first + Int(random.next() % UInt64(newestState - first + 1))
    }
  }

  private func value(of key: ServiceValue, in state: Int) -> ServiceValue? {
    guard let versions = versions[key] else { return nil }
    let newer = lowerBound(in: versions.indices) { versions[$0].state <= state }
    return newer == 0 ? nil : versions[newer - 1].value
  }
}
