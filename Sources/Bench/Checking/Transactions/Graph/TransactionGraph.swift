/// How one transaction depends on another.
package struct DependencyKinds: OptionSet, Sendable {
  package let rawValue: UInt8

  package init(rawValue: UInt8) { self.rawValue = rawValue }

  /// It overwrote what the other had written.
  package static let writeWrite = DependencyKinds(rawValue: 1)
  /// It read what the other had written.
  package static let writeRead = DependencyKinds(rawValue: 2)
  /// It overwrote what the other had read.
  package static let readWrite = DependencyKinds(rawValue: 4)
  /// It began after the other had ended.
  package static let realtime = DependencyKinds(rawValue: 8)
}

/// One dependency: `from` comes before `to`, because of values of a key.
package struct Dependency {
  package var from: UInt32
  package var to: UInt32
  package var kinds: DependencyKinds
  package var key: UInt32 = 0
  /// The value that was written or read first.
  package var value: TransactionValue = 0
  /// The value that followed it.
  package var next: TransactionValue = 0

  /// Both transactions as one number.
  var ends: UInt64 { UInt64(from) << 32 | UInt64(to) }
}

/// Lists the dependencies of a history, as often as needed and always in the same order.
protocol DependencySource {
  var history: TransactionHistory { get }
  var time: TimeDependencies { get }
  /// Calls `body` with every dependency but the real-time ones.
  func forEachDataDependency(_ body: (Dependency) -> Void)
}

extension DependencySource {
  /// The nodes of the graph are the transactions, followed by the time nodes.
  var nodeCount: Int { history.count + time.nodeCount }

  func forEachDependency(_ body: (Dependency) -> Void) {
    forEachDataDependency(body)
    time.forEach(body)
  }
}

// Most transactions complete in dependency order. A transaction outside every backward interval
// (`BackwardIntervals`) is in no cycle, and is left out of the graph.
//
// The graph is built in two passes over the dependencies: one counts the edges of each node, and one stores
// them contiguously. Strongly connected components are found with Tarjan's algorithm, using an explicit
// stack instead of recursion.

/// The dependencies among transactions.
struct TransactionGraph {
  private static let none = UInt32.max

  private var firstEdge: [UInt32]
  fileprivate var targets: [UInt32]
  fileprivate var kinds: [UInt8]

  /// - Complexity: O(nodes + dependencies).
  init(_ source: some DependencySource, within intervals: BackwardIntervals) {
    var counts = [UInt32](repeating: 0, count: source.nodeCount + 1)
    source.forEachDependency {
      if intervals.areTogether($0.from, $0.to) { counts[Int($0.from) + 1] += 1 }
    }
    for node in 0..<source.nodeCount { counts[node + 1] += counts[node] }
    let edgeCount = Int(counts.last ?? 0)
    firstEdge = counts
    var targets = [UInt32](repeating: 0, count: edgeCount)
    var kinds = [UInt8](repeating: 0, count: edgeCount)
    source.forEachDependency { dependency in
      guard intervals.areTogether(dependency.from, dependency.to) else { return }
      let edge = Int(counts[Int(dependency.from)])
      counts[Int(dependency.from)] += 1
      targets[edge] = dependency.to
      kinds[edge] = dependency.kinds.rawValue
    }
    self.targets = targets
    self.kinds = kinds
  }

  fileprivate var nodeCount: Int { firstEdge.count - 1 }

  fileprivate func edges(of node: UInt32) -> Range<Int> {
    Int(firstEdge[Int(node)])..<Int(firstEdge[Int(node) + 1])
  }

  /// The strongly connected components of more than one node, using only the `allowed` dependencies.
  ///
  /// - Complexity: O(nodes + dependencies).
  func components(_ allowed: DependencyKinds) -> [[UInt32]] {
    var components: [[UInt32]] = []
    var order = [UInt32](repeating: Self.none, count: nodeCount)
    var low = order
    var isDone = [Bool](repeating: false, count: nodeCount)
    var next: UInt32 = 0
    var stack: [UInt32] = []
    // The path can be as long as the run, because real-time edges chain all completions.
    var path: [(node: UInt32, edge: UInt32)] = []
    for root in 0..<UInt32(nodeCount)
    where order[Int(root)] == Self.none && !edges(of: root).isEmpty {
      path.append((root, firstEdge[Int(root)]))
      order[Int(root)] = next
      low[Int(root)] = next
      next += 1
      stack.append(root)
      while let (node, nextEdge) = path.last {
        let edge = Int(nextEdge)
        if edge < edges(of: node).upperBound {
          path[path.count - 1].edge += 1
          guard kinds[edge] & allowed.rawValue != 0 else { continue }
          let target = Int(targets[edge])
          if order[target] == Self.none {
            order[target] = next
            low[target] = next
            next += 1
            stack.append(UInt32(target))
            path.append((UInt32(target), firstEdge[target]))
          } else if !isDone[target] {
            low[Int(node)] = min(low[Int(node)], order[target])
          }
          continue
        }
        path.removeLast()
        if let parent = path.last?.node {
          low[Int(parent)] = min(low[Int(parent)], low[Int(node)])
        }
        guard low[Int(node)] == order[Int(node)] else { continue }
        let start = (stack.lastIndex(of: node) ?? 0)
        for member in stack[start...] { isDone[Int(member)] = true }
        if stack.count - start > 1 { components.append(Array(stack[start...])) }
        stack.removeLast(stack.count - start)
      }
    }
    return components
  }
}

/// Finds shortest paths within a component of a graph.
///
/// All searches share the same arrays. Each resets only the entries that it set, so it takes time
/// in proportion to the nodes that it visits.
struct PathSearch {
  private static let none = UInt32.max

  private let graph: TransactionGraph
  private(set) var members: [UInt32] = []
  private var areMembers: [Bool]
  /// The predecessor from which each node was reached, and the kinds of that dependency.
  private var origins: [UInt32]
  private var kinds: [UInt8]
  private var queue: [UInt32] = []

  init(_ graph: TransactionGraph) {
    self.graph = graph
    areMembers = Array(repeating: false, count: graph.nodeCount)
    origins = Array(repeating: Self.none, count: graph.nodeCount)
    kinds = Array(repeating: 0, count: graph.nodeCount)
  }

  /// Limits the searches to the nodes of one component.
  mutating func restrict(to component: [UInt32]) {
    for member in members { areMembers[Int(member)] = false }
    members = component
    for member in members { areMembers[Int(member)] = true }
  }

  /// The members of the component that a node reaches by one `allowed` dependency.
  func successors(of node: UInt32, _ allowed: DependencyKinds) -> [UInt32] {
    graph.edges(of: node).compactMap { edge in
      let target = graph.targets[edge]
      return graph.kinds[edge] & allowed.rawValue != 0 && areMembers[Int(target)] ? target : nil
    }
  }

  /// A shortest path between two members, using only the `allowed` dependencies.
  ///
  /// - Parameter budget: the number of nodes that may be visited; decremented for each visit.
  mutating func shortest(
    from start: UInt32, to end: UInt32, _ allowed: DependencyKinds, budget: inout Int
  ) -> [Dependency]? {
    defer {
      for node in queue { origins[Int(node)] = Self.none }
      queue.removeAll(keepingCapacity: true)
    }
    queue.append(start)
    origins[Int(start)] = start
    var head = 0
    while head < queue.count, origins[Int(end)] == Self.none, budget > 0 {
      budget -= 1
      let node = queue[head]
      head += 1
      for edge in graph.edges(of: node) where graph.kinds[edge] & allowed.rawValue != 0 {
        let target = graph.targets[edge]
        guard areMembers[Int(target)], origins[Int(target)] == Self.none else { continue }
        origins[Int(target)] = node
        kinds[Int(target)] = graph.kinds[edge]
        queue.append(target)
      }
    }
    guard origins[Int(end)] != Self.none else { return nil }
    var path: [Dependency] = []
    var node = end
    while node != start {
      let before = origins[Int(node)]
      path.append(
        Dependency(from: before, to: node, kinds: DependencyKinds(rawValue: kinds[Int(node)])))
      node = before
    }
    return path.reversed()
  }
}
