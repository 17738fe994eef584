import FastJSON
import Platform

/// A partition of the cluster.
struct StoredPartition {
  /// Jepsen's name for its shape, such as `majorities-ring`.
  let shape: String
  /// For each affected node, the nodes whose messages it does not receive.
  private(set) var unheard: [String: [String]] = [:]
  /// Nanoseconds from the start of the run.
  let start: Int64
  /// `nil` if it was never healed.
  private(set) var end: Int64?

  /// Applies a nemesis line to the list of partitions.
  ///
  /// Two lines start each partition: the first names its shape, and the second lists the dropped links.
  static func note(_ line: HistoryLine, _ bytes: RawSpan, in partitions: inout [StoredPartition]) {
    let value = bytes.extracting(line.value)
    if line.name == .stopPartition {
      guard let last = partitions.indices.last, partitions[last].end == nil else { return }
      partitions[last].end = line.time
    } else if value.byteCount > 1, value.byte(at: 0) == UInt8(ascii: ":") {
      let shape = PrintableText.of(value.extracting(1...))
      partitions.append(StoredPartition(shape: shape, start: line.time))
    } else if let last = partitions.popLast() {
      partitions.append(
        StoredPartition(shape: last.shape, unheard: (try? unheard(value)) ?? [:], start: last.start)
      )
    }
  }

  /// Parses `[:isolated {"n1" #{"n0"}}]`, which means that n1 receives nothing from n0.
  private static func unheard(_ value: RawSpan) throws -> [String: [String]] {
    var json = JSONEmitter()
    var edn = EDNScanner(value)
    try edn.convertValue(to: &json)
    var unheard: [String: [String]] = [:]
    var scanner = JSONScanner(json.bytes)
    try scanner.enterArray()
    try scanner.skipValue()
    try scanner.expectElement()
    try scanner.beginObject()
    while let name = try scanner.nextName() {
      let node = scanner.text(of: name)
      var others: [String] = []
      try scanner.beginArray()
      while try scanner.nextElement() { others.append(scanner.text(of: try scanner.string())) }
      if !others.isEmpty { unheard[node] = others }
    }
    return unheard
  }
}
