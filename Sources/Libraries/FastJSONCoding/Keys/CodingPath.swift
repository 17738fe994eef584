// Coding paths: the keys from the root to the current value.
//
// Values are nested, so their keys form a stack, and each coder stores only its depth. Nested containers and
// superclass coders do not follow that order: a type may use them at any time until it returns. Their keys
// are stored outside the stack, in linked nodes.

import FastJSON

/// The keys that lead from the top of the key stack to a nested container or a superclass coder.
///
/// An index, not a reference: the standard library copies a container at each call, and would retain and
/// release a reference each time.
struct PathNode {
  /// The one-based index of the last key's node; 0 if there is none.
  fileprivate let index: UInt32

  static let none = PathNode(index: 0)
}

/// The coding path of the current value.
struct CodingPathStack: ~Copyable {
  private var keys: UniqueBuffer<any CodingKey> = UniqueBuffer()
  /// The keys outside the stack, each with its parent node.
  private var nodes: UniqueBuffer<(parent: PathNode, key: any CodingKey)> = UniqueBuffer()

  /// A saved depth of the stack.
  struct Mark {
    fileprivate let keyCount: Int
    fileprivate let nodeCount: Int
  }

  var count: Int { keys.count }

  @inline(__always)
  var mark: Mark { Mark(keyCount: keys.count, nodeCount: nodes.count) }

  /// Returns the path of a coder or container that was created when the stack had `depth` keys.
  func path(depth: UInt32, node: PathNode) -> [any CodingKey] {
    (0..<min(Int(depth), keys.count)).map { keys[$0] } + self.keys(of: node)
  }

  /// Adds a node that extends `parent` by one key.
  mutating func addNode(after parent: PathNode, _ key: any CodingKey) -> PathNode {
    nodes.append((parent, key))
    return PathNode(index: UInt32(truncatingIfNeeded: nodes.count))
  }

  /// Pushes the keys of `node`, which lead to a container, and then `key`.
  @inline(__always)
  mutating func push(_ node: PathNode, _ key: some CodingKey) {
    if node.index != 0 { push(node) }
    keys.append(key)
  }

  @inline(never)
  private mutating func push(_ node: PathNode) {
    for key in keys(of: node) { keys.append(key) }
  }

  /// Restores the stack to a mark, and removes the nodes added since.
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

/// A key that the coders create: `super`, or a member name.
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

/// The key of an array element, whose string is created on demand.
struct ElementKey: CodingKey {
  let index: Int

  init(index: Int) { self.index = index }

  var stringValue: String { "Index \(index)" }
  var intValue: Int? { index }

  init?(stringValue: String) { nil }
  init?(intValue: Int) { self.init(index: intValue) }
}
