// Encoding: a stream for the ordinary order of calls, and a tree for every other.
//
// Most types encode one member completely before the next, so their text is appended to one buffer
// (`EncodingSession+Stream.swift`).
//
// `Encoder` allows more: a type may repeat a name, return to an earlier container, or reopen a
// value. At the first call that the stream cannot serve, every unfinished value moves to an
// `EncodingTree`, and the call is applied there. Its leaves are slices of the buffer. Each new value
// begins as a stream again, and becomes such a leaf. Sorting and indenting use the tree too.
//
// An encoder or a container is only a number, so it stays valid when its value moves. What it
// writes after its value is complete goes nowhere, as in Foundation.
//
// A superclass encoder has a session of its own. As in Foundation, it adds its value to the
// container when it is released.

import FastJSON

/// Identifies an encoder or a container within its session; 0 identifies none.
typealias WriterID = UInt32

/// The state that all encoders and containers of one value share.
final class EncodingSession {
  /// The place of a superclass encoder's value: a member's name, or else an element's index.
  typealias Destination = (container: WriterID, path: EncodingPath, name: String?, index: Int)

  /// The encoder of the outermost value.
  static var rootID: WriterID { 1 }

  let hash: NameHash = NameHash.shared
  private let destination: Destination?

  // The runtime's exclusivity checks would take a large share of the encoding time.
  //
  // SAFETY: no access overlaps a change. Only one thread uses a session, since the coders and containers
  // that hold it are not `Sendable`. The caller's code (`encode(to:)`, `init(from:)`, a strategy's
  // function) runs between changes, never within one.

  @safe @exclusivity(unchecked) var emitter: JSONEmitter = JSONEmitter(capacity: 1000)
  @safe @exclusivity(unchecked) private var lastID: WriterID = 0
  @safe @exclusivity(unchecked) var options: FastJSONEncoder
  /// How many containers enclose the next write.
  @safe @exclusivity(unchecked) var depth: Int = 0

  /// The unfinished values of the stream and their nested containers, in the order of the text.
  @safe @exclusivity(unchecked) var records: UniqueBuffer<StreamRecord> = UniqueBuffer(capacity: 8)
  /// The index of the innermost record that has not ended, or -1.
  @safe @exclusivity(unchecked) var top: Int = -1
  /// The `writer` of that record.
  @safe @exclusivity(unchecked) var current: WriterID = 0
  /// The hashes of the names in all open objects of the stream, the outermost object's first.
  @safe @exclusivity(unchecked) var hashes: UniqueBuffer<UInt64> = UniqueBuffer()
  /// The hashes of the names in large objects of the stream, by their container.
  @safe @exclusivity(unchecked) var largeObjectHashes: [WriterID: Set<UInt64>] = [:]

  @safe @exclusivity(unchecked) var tree: EncodingTree = EncodingTree()
  /// The bytes of a string while its slashes are being escaped.
  @safe @exclusivity(unchecked) var unescaped: JSONEmitter?
  /// The names in snake case that `SnakeCase.asciiSnake` does not convert, by the original name.
  @safe @exclusivity(unchecked) private var convertedNames: [String: String] = [:]

  /// Creates a session and begins its outermost value.
  init(_ options: FastJSONEncoder, depth: Int = 0, destination: Destination? = nil) {
    self.options = options
    self.destination = destination
    self.depth = depth
    _ = beginRecord(mark: 0, isNested: false)
  }

  deinit {
    guard let destination else { return }
    withOutput(formatting: []) { destination.path.session.insert($0, at: destination) }
    if let reason = tree.failure { destination.path.session.tree.failure = reason }
  }

  /// The encoder of the outermost value.
  var root: ValueEncoder { ValueEncoder(path: .root(of: self), id: Self.rootID) }

  @inline(__always)
  func newID() -> WriterID {
    lastID += 1
    return lastID
  }

  func keys(of path: EncodingPath) -> [any CodingKey] {
    var keys: [any CodingKey] = destination.map { $0.path.session.keys(of: $0.path) } ?? []
    path.appendKeys(to: &keys)
    return keys
  }

  /// Returns a name in snake case.
  func snakeCased(_ name: String) -> String {
    if let snake = SnakeCase.asciiSnake(name) { return snake }
    if let cached = convertedNames[name] { return cached }
    let snake = SnakeCase.snake(name)
    convertedNames[name] = snake
    return snake
  }

  /// Ends the outermost value, and calls `body` with its text.
  ///
  /// - Parameter formatting: `sortedKeys`, `prettyPrinted`, both or neither.
  func withOutput<Result>(
    formatting: FastJSONEncoder.OutputFormatting, _ body: (RawSpan) throws -> Result
  ) rethrows -> Result {
    let isStreamed: Bool = enter(encoder: Self.rootID)
    if isStreamed { endValue() }
    if isStreamed, formatting.isEmpty { return try emitter.withBytes(body) }
    return try text(of: isStreamed ? leaf(from: 0) : takeValue(of: Self.rootID), formatting)
      .withBytes(body)
  }

  // MARK: Writing to a container

  /// Adds a member, or an element if `name` is nil, whose text `write` emits.
  @inline(__always)
  func add(_ name: String?, to container: WriterID, _ write: () -> Void) {
    let isStreamed: Bool = enter(container: container) && beginItem(name)
    let start: Int = isStreamed ? 0 : beginLeaf(in: container)
    write()
    if isStreamed { endItem(name) } else { addToTree(leaf(from: start), name, in: container) }
  }

  /// Adds a member or an element of any type.
  @inline(__always)
  func add<Value: Encodable>(
    _ value: Value, _ name: String?, to container: WriterID, path: () -> EncodingPath
  ) throws {
    let isEntered: Bool = enter(container: container)
    var mark: Int = emitter.count
    let isStreamed: Bool = isEntered && beginItem(name)
    if !isStreamed { mark = beginLeaf(in: container) }
    if !plain(value) {
      let encoder: ValueEncoder = ValueEncoder(
        path: path(), id: beginRecord(mark: mark, isNested: false))
      do {
        guard depth < FastJSONEncoder.maximumDepth else {
          throw EncodingError(value, at: encoder.codingPath, FastJSONEncoder.tooDeep)
        }
        try encode(value, by: encoder, isNew: true)
      } catch {
        // The type may catch the error and go on without this value.
        discardValue(of: encoder.id, hasHash: isStreamed && name != nil)
        throw error
      }
      guard top >= 0 else { return addToTree(takeValue(of: encoder.id), name, in: container) }
      endValue()
    }
    if isStreamed { endItem(name) } else { addToTree(leaf(from: mark), name, in: container) }
  }

  /// Returns the nested container of a member, or of a new element if `name` is nil.
  func nestedContainer(_ kind: ContainerKind, _ name: String?, in container: WriterID) -> WriterID {
    if enter(container: container), beginItem(name) {
      endItem(name)
      _ = beginRecord(mark: emitter.count, isNested: true)
      return beginContainer(kind)
    }
    let parent: Int = treeIndex(of: container)
    let existing: EncodingTree.Value? = name.flatMap { tree.containers[parent].value(named: $0) }
    let depth: Int = tree.containers[parent].depth + 1
    guard depth <= FastJSONEncoder.maximumDepth else { return refuse(FastJSONEncoder.tooDeep) }
    guard let index = open(existing, as: kind, depth: depth) else {
      return refuse("a container was requested for a key that has a value of another kind")
    }
    if existing != .container(index) { tree.containers[parent].add(name, .container(index)) }
    return tree.containers[index].writer
  }

  /// Returns the path of a nested container, given that of its member or element.
  func nestedPath(_ path: EncodingPath) -> EncodingPath {
    options.mirrorsFoundation ? path.omittingLastKey() : path.arrayPath
  }

  /// The number of elements in an array.
  @inline(__always)
  func count(of container: WriterID) -> Int {
    enter(container: container)
      ? records[top].count : tree.containers[treeIndex(of: container)].items.count
  }

  /// Returns an encoder whose value becomes a member or an element when it is released.
  func superEncoder(_ name: String?, in container: WriterID, path: EncodingPath) -> ValueEncoder {
    let destination: Destination = (container, path, name, count(of: container))
    // For a container in the tree, this sets `depth`.
    if !enter(container: container) { _ = beginLeaf(in: container) }
    return EncodingSession(options, depth: depth, destination: destination).root
  }

  private func insert(_ text: RawSpan, at place: Destination) {
    if place.name != nil || place.index >= count(of: place.container) {
      return add(place.name, to: place.container) { emitter.raw(text) }
    }
    let start: Int = beginLeaf(in: place.container)
    emitter.raw(text)
    tree.containers[treeIndex(of: place.container)].items.insert(
      ("", leaf(from: start)), at: place.index)
  }

  // MARK: Writing to an encoder

  /// Returns the container of an encoder's value, which may exist already.
  @inline(__always)
  func container(_ kind: ContainerKind, of encoder: WriterID) -> WriterID {
    current == encoder ? beginContainer(kind) : reopen(kind, of: encoder)
  }

  @inline(never)
  private func reopen(_ kind: ContainerKind, of encoder: WriterID) -> WriterID {
    setHasSingleValue(false, of: encoder)
    if enter(encoder: encoder), records[top].kind == kind { return current }
    let state: EncodingTree.Encoder = treeEncoder(encoder)
    guard let index = open(state.value, as: kind, depth: state.depth + 1) else {
      return refuse("a container was requested for a value of another kind")
    }
    setTreeValue(.container(index), of: encoder)
    return tree.containers[index].writer
  }

  /// Sets the value of an encoder to the text that `write` emits.
  ///
  /// As in Foundation, an encoder that has a container ignores it. A second value is an error.
  @inline(__always)
  func setValue(of encoder: WriterID, _ write: () -> Void) {
    guard current == encoder else { return setLateValue(of: encoder, write) }
    write()
    completeValue()
  }

  @inline(never)
  private func setLateValue(of encoder: WriterID, _ write: () -> Void) {
    guard acceptsValue(encoder) else { return }
    let start: Int = beginLeaf()
    write()
    setTreeValue(leaf(from: start), of: encoder)
  }

  /// Sets the value of an encoder to an object that `fill` writes, by the rules of `setValue`.
  func setObject(of encoder: WriterID, _ fill: (WriterID) throws -> Void) rethrows {
    _ = acceptsValue(encoder)
    let depth: Int = treeEncoder(encoder).depth + 1
    guard let index = open(nil, as: .object, depth: depth) else { return }
    try fill(tree.containers[index].writer)
    tree.close(.container(index))
    if !hasContainer(encoder) { setTreeValue(.container(index), of: encoder) }
  }

  /// Whether an encoder has no value yet.
  @inline(__always)
  func isEmpty(_ encoder: WriterID) -> Bool {
    current == encoder || (!enter(encoder: encoder) && treeEncoder(encoder).value == nil)
  }

  /// Whether an encoder has no container; records a failure if a new value would be its second.
  private func acceptsValue(_ encoder: WriterID) -> Bool {
    let isOpen: Bool = hasContainer(encoder)
    let hasSingleValue: Bool =
      enter(encoder: encoder) ? records[top].hasSingleValue : treeEncoder(encoder).hasSingleValue
    if isOpen ? hasSingleValue : !isEmpty(encoder) { _ = refuse("two values were encoded for one") }
    return !isOpen
  }

  /// Notes whether an encoder's container stands for a single value, until it is requested again.
  func setHasSingleValue(_ hasSingleValue: Bool, of encoder: WriterID) {
    if enter(encoder: encoder) { return records[top].hasSingleValue = hasSingleValue }
    if treeEncoder(encoder).value != nil { tree.encoders[encoder]?.hasSingleValue = hasSingleValue }
  }

  func hasContainer(_ encoder: WriterID) -> Bool {
    if enter(encoder: encoder) { return records[top].kind != nil }
    guard case .container(let index) = treeEncoder(encoder).value else { return false }
    return tree.containers[index].writer != 0
  }

  /// Ends a value that was written to a single-value container; if it wrote nothing, it is `{}`.
  ///
  /// Foundation also closes the encoder's container, and loses what is written to it afterwards.
  func endSingleValue(of encoder: WriterID) {
    if isEmpty(encoder) { _ = container(.object, of: encoder) }
    guard options.mirrorsFoundation else { return }
    if enter(encoder: encoder) { return closeContainer() }
    tree.close(treeEncoder(encoder).value)
  }

  /// Records a failure, and returns a container whose contents go nowhere.
  private func refuse(_ reason: String) -> WriterID {
    tree.failure = reason
    return newID()
  }
}
