// Coding paths: the keys from the root to the current value.
//
// Values are coded inside one another, so their keys form a stack, and each coder only remembers its
// height. Nested containers and coders for a superclass do not follow that order: a type may use them at
// any time until it returns. Their keys are kept beside the stack, in linked nodes.

import FastJSON

/// Keys beside the stack, which lead from where the stack ends to a container that was made by hand.
///
/// An index, not a reference: the standard library copies a container at each call, and would retain and
/// release a reference each time.
struct PathNode {
  /// The index of the last key among the nodes, from 1; 0 if there is none.
  fileprivate let index: UInt32

  static let none = PathNode(index: 0)
}

/// The keys on the way to the current value.
struct CodingPathStack: ~Copyable {
  private var keys: UniqueBuffer<any CodingKey> = UniqueBuffer()
  /// Keys beside the stack, each with the node before it.
  private var nodes: UniqueBuffer<(parent: PathNode, key: any CodingKey)> = UniqueBuffer()

  /// A height of the stack.
  struct Mark {
    fileprivate let keyCount: Int
    fileprivate let nodeCount: Int
  }

  var count: Int { keys.count }

  @inline(__always)
  var mark: Mark { Mark(keyCount: keys.count, nodeCount: nodes.count) }

  /// The path of something that was made when the stack had `depth` keys.
  func path(depth: UInt32, node: PathNode) -> [any CodingKey] {
    (0..<min(Int(depth), keys.count)).map { keys[$0] } + self.keys(of: node)
  }

  /// A node for a key after those of another.
  mutating func addNode(after parent: PathNode, _ key: any CodingKey) -> PathNode {
    nodes.append((parent, key))
    return PathNode(index: UInt32(truncatingIfNeeded: nodes.count))
  }

  /// Pushes a key, and before it those beside the stack that lead to its container.
  @inline(__always)
  mutating func push(_ node: PathNode, _ key: some CodingKey) {
    if node.index != 0 { push(node) }
    keys.append(key)
  }

  @inline(never)
  private mutating func push(_ node: PathNode) {
    for key in keys(of: node) { keys.append(key) }
  }

  /// Goes back to where the stack was; nodes that were added since are forgotten.
  @inline(__always)
  mutating func pop(to mark: Mark) {
    keys.truncate(to: mark.keyCount)
    nodes.truncate(to: mark.nodeCount)
  }

  /// The keys of a node and its ancestors; none if its coder has outlived it.
  private func keys(of node: PathNode) -> [any CodingKey] {
    var keys: [any CodingKey] = []
    var index = node.index
    while index > 0, index <= nodes.count {
      let (parent, key) = nodes[Int(index) - 1]
      keys.append(key)
      // A parent precedes its child, unless the node is stale.
      index = parent.index < index ? parent.index : 0
    }
    return keys.reversed()
  }
}

/// A key that the coders make: `super`, or a name of the text.
struct PlainKey: CodingKey {
  let stringValue: String
  let intValue: Int?

  init(stringValue: String) {
    self.stringValue = stringValue
    intValue = nil
  }

  init(intValue: Int) {
    stringValue = "\(intValue)"
    self.intValue = intValue
  }

  static let superclass = PlainKey(stringValue: "super")
}

/// The key of an element, whose text is made only when it is asked for.
struct ElementKey: CodingKey {
  let index: Int

  init(index: Int) { self.index = index }

  var stringValue: String { "Index \(index)" }
  var intValue: Int? { index }

  init?(stringValue: String) { nil }
  init?(intValue: Int) { self.init(index: intValue) }
}
