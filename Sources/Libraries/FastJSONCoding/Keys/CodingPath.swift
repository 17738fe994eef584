// Coding paths: the keys from the root to a value.
//
// A type may keep a coder or a container and read its path at any later time. Each of them
// therefore retains a node, which has the last key and retains its parent. The index of an array
// element is stored in the coder itself, so an element needs no node.
//
// To save an allocation for each value, a node also retains its latest child, and uses it for the
// next key unless a coder still holds it. The two then form a reference cycle, which `endReuse`
// breaks when the parent itself is reused or replaced, or when the outermost value is complete.

/// The coding path of a coder or a container, and its session.
///
/// It holds only one reference, since the standard library copies a container at each call.
struct CodingPath<Session: AnyObject> {
  fileprivate let node: PathNode<Session>
  /// One more than the index of an array element that follows the node; 0 if none does.
  fileprivate var element: UInt32 = 0

  /// The session; a getter would retain it, here and in the coders.
  var session: Session { @inline(__always) _read { yield node.session } }

  /// Returns the path of the outermost value.
  static func root(of session: Session) -> CodingPath { CodingPath(node: PathNode(session)) }

  /// Calls `body`, during which the nodes below this root are reused.
  @inline(__always)
  func reusingNodes<Result>(_ body: () throws -> Result) rethrows -> Result {
    // The limit bounds the recursion of `endReuse`.
    node.reuseDepth = FastJSONDecoder.maximumDepth
    defer { node.endReuse() }
    return try body()
  }

  /// Returns a path that is longer by one key.
  @inline(__always)
  func appending(_ key: some CodingKey) -> CodingPath {
    let child: PathNode<Session> = node.nextChild()
    child.key = key
    (child.parentElement, child.isOmitted, child.number) = (element, false, .max)
    return CodingPath(node: child)
  }

  /// Returns the path of an element of this array.
  ///
  /// - Precondition: `arrayPath` has returned this path.
  @inline(__always)
  func appending(index: Int) -> CodingPath {
    CodingPath(node: node, element: UInt32(truncatingIfNeeded: index &+ 1))
  }

  /// The same path in a form to which the index of an element can be appended.
  @inline(__always)
  var arrayPath: CodingPath {
    element == 0 ? self : CodingPath(node: node).appending(ElementKey(index: Int(element) &- 1))
  }

  /// Marks the last key of a new path as one that the paths of the values below it leave out.
  ///
  /// Foundation's encoder does this with the keys of nested containers and of some dictionaries.
  func omittingLastKey() -> CodingPath {
    let path: CodingPath = arrayPath
    path.node.isOmitted = true
    return path
  }

  /// Whether the last key has this type.
  func ends(with keyType: any CodingKey.Type) -> Bool {
    element == 0 && node.parent != nil && type(of: node.key) == keyType
  }

  /// Appends the keys of this path to an array.
  func appendKeys(to keys: inout [any CodingKey], isOfValueBelow: Bool = false) {
    if let parent = node.parentPath {
      let omits: Bool = isOfValueBelow || element > 0
      if keys.isEmpty { keys.reserveCapacity(8) }
      parent.appendKeys(to: &keys, isOfValueBelow: omits || !node.isOmitted)
      // The optimizer makes `append` unpack the key, and allocate a new box for a large one.
      if !(node.isOmitted && omits) { keys += CollectionOfOne(node.key) }
    }
    if element > 0 { keys.append(ElementKey(index: Int(element) - 1)) }
  }
}

/// The last key of a path.
private final class PathNode<Session: AnyObject> {
  let session: Session

  // SAFETY: accesses do not overlap, for the reasons that `EncodingSession` gives.

  /// The key, which has no meaning without a parent.
  @safe @exclusivity(unchecked) var key: any CodingKey = ElementKey(index: 0)
  /// Nil for the root, and for a child that waits to be reused.
  @safe @exclusivity(unchecked) var parent: PathNode?
  @safe @exclusivity(unchecked) var parentElement: UInt32 = 0
  /// Whether the key is left out of the paths of the values below it; see `omittingLastKey`.
  @safe @exclusivity(unchecked) var isOmitted: Bool = false
  /// The number that `ResolvedPath` has given this node; 0 for the root, `max` if it has none yet.
  @safe @exclusivity(unchecked) var number: Int = 0
  /// How many levels below this node are reused; negative if the node itself is not.
  @safe @exclusivity(unchecked) var reuseDepth: Int = 0
  @safe @exclusivity(unchecked) private var child: PathNode?

  init(_ session: Session) { self.session = session }

  /// Releases a deep node's ancestors in a loop, since recursion could overflow the stack.
  deinit {
    while reuseDepth < 0, isKnownUniquelyReferenced(&parent) { parent = parent?.parent.take() }
  }

  var parentPath: CodingPath<Session>? {
    parent.map { CodingPath(node: $0, element: parentElement) }
  }

  /// Returns a child that no coder holds.
  func nextChild() -> PathNode {
    if !isKnownUniquelyReferenced(&child) { child?.endReuse() }
    let isFree: Bool = reuseDepth > 0 && isKnownUniquelyReferenced(&child)
    let next: PathNode = (isFree ? child : nil) ?? PathNode(session)
    if !isFree, reuseDepth > 0 { child = next }
    if next.parent == nil { next.parent = self }
    next.reuseDepth = reuseDepth &- 1
    return next
  }

  /// Breaks the reference cycles below this node, and keeps new children from forming one.
  func endReuse() {
    reuseDepth = 0
    guard child?.parent != nil else { return }
    child?.endReuse()
    if isKnownUniquelyReferenced(&child) { child?.parent = nil } else { child = nil }
  }
}

/// The keys of the path that was asked for last, which omits none.
///
/// A type that tries one kind of value after another needs a path for each error. The next path is
/// the same or a near one, so changing only the keys that differ makes the cost independent of the
/// depth.
struct ResolvedPath {
  private(set) var keys: [any CodingKey] = []
  /// The path that ends with each key, in ascending order, since a parent is numbered first.
  private var prefixes: [(node: Int, element: UInt32)] = []
  private var lastNumber: Int = 0

  mutating func move(to path: DecodingPath) {
    while let last = prefixes.last, last > (path.node.number, path.element) {
      prefixes.removeLast()
      keys.removeLast()
    }
    guard (path.node.number, path.element) != prefixes.last ?? (0, 0) else { return }
    if path.element > 0 {
      move(to: CodingPath(node: path.node))
      keys.append(ElementKey(index: Int(path.element) - 1))
    } else if let parent = path.node.parentPath {
      move(to: parent)
      keys += CollectionOfOne(path.node.key)
      lastNumber += 1
      path.node.number = min(path.node.number, lastNumber)
    }
    prefixes.append((path.node.number, path.element))
  }
}

typealias DecodingPath = CodingPath<DecodingSession>
typealias EncodingPath = CodingPath<EncodingSession>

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
