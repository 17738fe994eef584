import LogStore
import MKPlatform

@testable import MKNode

/// How much of each log a node has: the floor of every author, and the commit that it lists.
struct Holdings: Equatable {
  private let nodeCount: Int
  /// For each key: how far each author's floor has risen, and then the commit or `Int64.min`.
  private var values: [Int64]

  /// The holdings of a node without data.
  init(keyCount: Int, nodeCount: Int) {
    self.nodeCount = nodeCount
    values = Array(repeating: 0, count: keyCount * (nodeCount + 1))
    for key in 0..<keyCount { values[index(key, nodeCount)] = .min }
  }

  init(of replica: borrowing Replica, _ table: borrowing LogTable, keys: [[UInt8]]) {
    self.init(keyCount: keys.count, nodeCount: replica.state.own.nodeCount)
    for (key, name) in keys.enumerated() {
      guard let log = table.logIndex(of: name.bytes) else { continue }
      for author in 0..<nodeCount {
        let floor = replica.state.floor(of: author, in: log).rawValue
        values[index(key, author)] = max(floor - Int64(author), 0)
      }
      values[index(key, nodeCount)] = table.committedOffset(of: log)?.rawValue ?? .min
    }
  }

  /// Returns what at least `count` of these nodes have.
  static func shared(byAtLeast count: Int, of all: [Holdings]) -> Holdings {
    var shared = all[0]
    for index in shared.values.indices {
      shared.values[index] = all.map { $0.values[index] }.sorted()[all.count - count]
    }
    return shared
  }

  func intersection(_ other: Holdings) -> Holdings {
    .shared(byAtLeast: 2, of: [self, other])
  }

  func union(_ other: Holdings) -> Holdings { .shared(byAtLeast: 1, of: [self, other]) }

  mutating func setFloor(of author: Int, in key: Int, toHighestOf all: [Holdings]) {
    let index = index(key, author)
    values[index] = all.map { $0.values[index] }.max() ?? 0
  }

  func hasRecord(at offset: Int64, of key: Int) -> Bool {
    let author = Int(offset) % nodeCount
    return values[index(key, author)] > offset - Int64(author)
  }

  func commit(of key: Int) -> Int64? {
    values[index(key, nodeCount)] == .min ? nil : values[index(key, nodeCount)]
  }

  /// Describes something of `required` that is missing here; nil if nothing is.
  ///
  /// - Parameter author: if given, only the floors of this node are compared.
  func missing(from required: Holdings, by author: Int? = nil) -> String? {
    for index in values.indices where values[index] < required.values[index] {
      let (key, column) = index.quotientAndRemainder(dividingBy: nodeCount + 1)
      guard column == author ?? column else { continue }
      return column == nodeCount
        ? "the commit \(required.values[index]) of k\(key)"
        : "the offsets of n\(column) below \(required.values[index] + Int64(column)) in k\(key)"
    }
    return nil
  }

  private func index(_ key: Int, _ column: Int) -> Int { key * (nodeCount + 1) + column }
}
