// Coding paths: the keys from the root to a value.
//
// A type may keep a coder or a container and read its path at any later time. The paths of a
// session therefore form a tree that only grows, and each coder holds the index of a node in it.
// The index of an array element is stored in the coder itself, so a long array adds no nodes.

import FastJSON

/// The coding path of a coder or a container, which `CodingPathTree` resolves.
///
/// It holds no reference: the standard library copies a container at each call, and would retain
/// and release a reference each time.
struct CodingPath: Equatable {
  /// The one-based index of a node; 0 for the root.
  fileprivate let node: UInt32
  /// One more than the index of an array element that follows the node; 0 if none does.
  fileprivate let element: UInt32

  static var root: CodingPath { CodingPath(node: 0, element: 0) }

  /// Returns the path of an element of this array.
  ///
  /// - Precondition: `CodingPathTree.arrayPath` has returned this path.
  @inline(__always)
  func appending(index: Int) -> CodingPath {
    CodingPath(node: node, element: UInt32(truncatingIfNeeded: index &+ 1))
  }
}

/// The coding paths of a session.
struct CodingPathTree: ~Copyable {
  struct Node {
    let key: any CodingKey
    let parent: CodingPath
    /// Whether the key is left out of the paths of the values below it; see `omittingLastKey`.
    var isOmitted: Bool = false
  }

  fileprivate var nodes: UniqueBuffer<Node> = UniqueBuffer()

  /// Returns a path that is longer by one key.
  @inline(__always)
  mutating func appending(_ key: some CodingKey, to path: CodingPath) -> CodingPath {
    nodes.append(Node(key: key, parent: path))
    return CodingPath(node: UInt32(nodes.count), element: 0)
  }

  /// Returns the same path in a form to which the index of an element can be appended.
  @inline(__always)
  mutating func arrayPath(_ path: CodingPath) -> CodingPath {
    guard path.element > 0 else { return path }
    let key: ElementKey = ElementKey(index: Int(path.element) &- 1)
    return appending(key, to: CodingPath(node: path.node, element: 0))
  }

  /// Marks the last key of a new path as one that the paths of the values below it leave out.
  ///
  /// Foundation's encoder does this with the keys of nested containers and of some dictionaries.
  mutating func omittingLastKey(of path: CodingPath) -> CodingPath {
    let path: CodingPath = arrayPath(path)
    if path.node > 0 { nodes[Int(path.node) - 1].isOmitted = true }
    return path
  }

  /// Whether the last key of a path has this type.
  func endsWith(_ keyType: any CodingKey.Type, _ path: CodingPath) -> Bool {
    path.element == 0 && path.node > 0 && type(of: nodes[Int(path.node) - 1].key) == keyType
  }

  /// Returns the keys of a path.
  func keys(of path: CodingPath) -> [any CodingKey] {
    var keys: [any CodingKey] = []
    if path.node > 0 { keys.reserveCapacity(8) }
    appendKeys(of: path, to: &keys, isOfValueBelow: false)
    return keys
  }

  private func appendKeys(
    of path: CodingPath, to keys: inout [any CodingKey], isOfValueBelow: Bool
  ) {
    if path.node > 0 {
      let index: Int = Int(path.node) - 1
      let (isOmitted, omits): (Bool, Bool) = (
        nodes[index].isOmitted, isOfValueBelow || path.element > 0
      )
      appendKeys(of: nodes[index].parent, to: &keys, isOfValueBelow: omits || !isOmitted)
      // The optimizer makes `append` unpack the key, and allocate a new box for a large one.
      if !(isOmitted && omits) { keys += CollectionOfOne(nodes[index].key) }
    }
    if path.element > 0 { keys.append(ElementKey(index: Int(path.element) - 1)) }
  }
}

/// The keys of the path that was asked for last, in a tree that omits none.
///
/// A type that tries one kind of value after another needs a path for each error. The next path is
/// the same or a near one, so changing only the keys that differ makes the cost independent of the
/// depth.
struct ResolvedPath {
  private(set) var keys: [any CodingKey] = []
  /// The path that ends with each key, in ascending order, since a parent precedes its children.
  private var prefixes: [CodingPath] = []

  mutating func move(to path: CodingPath, in tree: borrowing CodingPathTree) {
    while let last = prefixes.last, (last.node, last.element) > (path.node, path.element) {
      prefixes.removeLast()
      keys.removeLast()
    }
    guard path != prefixes.last ?? .root else { return }
    if path.element > 0 {
      move(to: CodingPath(node: path.node, element: 0), in: tree)
      keys.append(ElementKey(index: Int(path.element) - 1))
    } else {
      move(to: tree.nodes[Int(path.node) - 1].parent, in: tree)
      keys += CollectionOfOne(tree.nodes[Int(path.node) - 1].key)
    }
    prefixes.append(path)
  }
}

/// A key that the coders create: `super`, or a member name.
struct PlainKey: CodingKey {
  let stringValue: String
  private let mayBeInteger: Bool

  var intValue: Int? { mayBeInteger ? Int(stringValue) : nil }

  init(_ name: String, mayBeInteger: Bool) {
    (stringValue, self.mayBeInteger) = (name, mayBeInteger)
  }
  init(stringValue: String) { self.init(stringValue, mayBeInteger: false) }
  init(intValue: Int) { self.init("\(intValue)", mayBeInteger: true) }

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
