@testable import LogStore

/// A reference model of several `ReplicatedLogs` with one key, which computes the visible records
/// from their definition.
struct NaiveCluster {
  let nodeCount: Int
  /// All records, grouped by the node that wrote them.
  var records: [[Record]]
  /// `floors[i][j]` is the floor of node j as known to node i.
  var floors: [[Int64]]
  /// The highest offset that each node has assigned or received.
  var highest: [Int64]
  var committed: [Int64?]

  init(nodeCount: Int) {
    self.nodeCount = nodeCount
    records = Array(repeating: [], count: nodeCount)
    floors = (0..<nodeCount).map { node in
      (0..<nodeCount).map { $0 == node ? Int64(node) : 0 }
    }
    highest = Array(repeating: -1, count: nodeCount)
    committed = Array(repeating: nil, count: nodeCount)
  }

  /// Returns the lowest offset in a node's share that exceeds all offsets known to it.
  func next(_ node: Int) -> Int64 {
    var offset = highest[node] + 1
    while offset % Int64(nodeCount) != Int64(node) { offset += 1 }
    return offset
  }

  mutating func send(_ payload: [UInt8], to node: Int) -> Int64 {
    let offset = next(node)
    records[node].append((offset, payload))
    highest[node] = offset
    floors[node][node] = next(node)
    return offset
  }

  mutating func receive(from: Int64, floor: Int64, commit: Int64?, of sender: Int, at node: Int) {
    guard from <= floors[node][sender] else { return }
    floors[node][sender] = max(floors[node][sender], floor)
    let sent = records[sender].filter { $0.offset >= from && $0.offset < floor }
    highest[node] = max(highest[node], sent.last?.offset ?? -1)
    floors[node][node] = next(node)
    if let commit { committed[node] = max(committed[node] ?? commit, commit) }
  }

  func highWatermark(_ node: Int) -> Int64 { floors[node].min() ?? 0 }

  /// All records of all nodes below the lowest floor.
  func visible(_ node: Int) -> [Record] {
    records.joined().filter { $0.offset < highWatermark(node) }.sorted { $0.offset < $1.offset }
  }

  static func form(_ records: some Sequence<Record>) -> [UInt8] {
    Array(records.map(NaiveTable.form).joined(separator: [0x2C]))
  }
}
