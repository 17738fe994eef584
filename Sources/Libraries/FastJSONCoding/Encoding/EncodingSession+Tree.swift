// Moving values from the stream to the tree, and from the tree to the output.

import FastJSON

extension EncodingSession {
  /// Returns the index of a container in the tree.
  @inline(__always)
  func treeIndex(of container: WriterID) -> Int {
    if top >= 0 { moveStreamToTree() }
    return tree.index(of: container)
  }

  /// Returns the state of an encoder in the tree; that of a complete value is always empty.
  func treeEncoder(_ encoder: WriterID) -> EncodingTree.Encoder {
    if top >= 0 { moveStreamToTree() }
    return tree.encoders[encoder] ?? EncodingTree.Encoder()
  }

  /// Replaces the value of an encoder, unless that value is complete.
  func setTreeValue(_ value: EncodingTree.Value?, of encoder: WriterID) {
    if top >= 0 { moveStreamToTree() }
    tree.encoders[encoder]?.value = value
  }

  /// Ends a value in the tree and returns it; one that has encoded nothing becomes `{}`.
  @inline(never)
  func takeValue(of encoder: WriterID) -> EncodingTree.Value {
    if top >= 0 { moveStreamToTree() }
    let state: EncodingTree.Encoder? = tree.encoders.removeValue(forKey: encoder)
    tree.close(state?.value)
    return state?.value ?? .container(tree.addContainer(.object, depth: (state?.depth ?? 0) + 1))
  }

  /// Returns an open container that continues a value or begins one; nil if the kinds differ.
  func open(_ value: EncodingTree.Value?, as kind: ContainerKind, depth: Int) -> Int? {
    if depth > FastJSONEncoder.maximumDepth { tree.failure = FastJSONEncoder.tooDeep }
    let index: Int
    switch value {
    case nil: index = tree.addContainer(kind, depth: depth)
    case .container(let existing) where tree.containers[existing].kind == kind: index = existing
    case .text(let text) where ContainerKind(rawValue: emitter.byte(at: text.start)) == kind:
      index = emitter.withBytes { read(text, of: $0, depth: depth, writers: [:]) }
    default: return nil
    }
    if tree.containers[index].writer == 0 { tree.open(index, for: newID()) }
    return index
  }

  // MARK: Leaves

  /// Prepares the buffer for a value that does not continue the stream, and returns its position.
  func beginLeaf() -> Int {
    emitter.newline()
    return emitter.count
  }

  @inline(never)
  func beginLeaf(in container: WriterID) -> Int {
    depth = tree.containers[treeIndex(of: container)].depth
    return beginLeaf()
  }

  func leaf(from start: Int) -> EncodingTree.Value {
    .text(JSONSlice(start: start, end: emitter.count))
  }

  @inline(never)
  func addToTree(_ value: EncodingTree.Value, _ name: String?, in container: WriterID) {
    tree.containers[treeIndex(of: container)].add(name, value)
  }

  // MARK: From text to tree

  /// Converts the records of the stream, the innermost first.
  ///
  /// - Complexity: O(n) in the text of the unfinished values.
  @inline(never)
  private func moveStreamToTree() {
    var writers: [Int: WriterID] = [:]
    // An unfinished value is not part of its parent yet, so the parent's text ends before it.
    var end: Int = emitter.count
    for position in (0..<records.count).reversed() {
      let record: StreamRecord = records[position]
      let hasComma: Bool = record.start < end && emitter.byte(at: record.start) == UInt8(ascii: ",")
      let text: JSONSlice = JSONSlice(start: record.start + (hasComma ? 1 : 0), end: end)
      // A nested container has the number after that of its record, even when it has ended.
      if record.isNested { writers[text.start] = record.encoder + 1 }
      guard !record.isNested else { continue }
      var state = EncodingTree.Encoder(
        depth: Int(record.depth), hasSingleValue: record.hasSingleValue)
      if text.count > 0 { state.value = .text(text) }
      if record.kind != nil {
        let index: Int = emitter.withBytes {
          read(text, of: $0, depth: state.depth + 1, writers: writers)
        }
        tree.open(index, for: record.writer)
        state.value = .container(index)
      }
      (tree.encoders[record.encoder], end) = (state, record.mark)
    }
    records.truncate(to: 0)
    hashes.truncate(to: 0)
    (top, current, largeObjectHashes) = (-1, 0, [:])
  }

  private func read(_ text: JSONSlice, of bytes: RawSpan, depth: Int, writers: [Int: WriterID]?)
    -> Int
  {
    var scanner: JSONScanner = JSONScanner(bytes.extracting(0..<text.end), from: text.start)
    return tree.read(&scanner, depth: depth, writers: writers)
  }

  // MARK: From tree to text

  /// Returns the text of a value, in which the members may be sorted and indented.
  func text(of value: EncodingTree.Value, _ formatting: FastJSONEncoder.OutputFormatting)
    -> JSONEmitter
  {
    // Names are written through `emitter`, so the output takes its place for a moment.
    var other: JSONEmitter = JSONEmitter(capacity: emitter.count)
    swap(&emitter, &other)
    write(value, formatting, depth: 0, leaves: other.bytes)
    swap(&emitter, &other)
    return other
  }

  private func write(
    _ value: EncodingTree.Value, _ formatting: FastJSONEncoder.OutputFormatting, depth: Int,
    leaves: RawSpan
  ) {
    func newLine(depth: Int) {
      guard formatting.contains(.prettyPrinted) else { return }
      emitter.literal(UInt8(ascii: "\n"))
      for _ in 0..<depth { emitter.literal("  ") }
    }
    let index: Int
    switch value {
    case .container(let container): index = container
    case .text(let text):
      guard !formatting.isEmpty, ContainerKind(rawValue: leaves.byte(at: text.start)) != nil else {
        return emitter.literal(leaves.extracting(text))
      }
      // The outer levels of a long text are read one by one, so that the tree stays small.
      index = read(
        text, of: leaves, depth: depth, writers: depth < 4 && text.count > 1 << 16 ? [:] : nil)
    }
    defer { if case .text = value { tree.containers.truncate(to: index) } }
    let isObject: Bool = tree.containers[index].kind == .object
    if isObject, formatting.contains(.sortedKeys) {
      tree.containers[index].items.sort { $0.name.utf8.lexicographicallyPrecedes($1.name.utf8) }
    }
    emitter.literal(UInt8(ascii: isObject ? "{" : "["))
    let start: Int = emitter.count
    for case (let name, let value?) in tree.containers[index].items {
      if emitter.count > start { emitter.literal(UInt8(ascii: ",")) }
      newLine(depth: depth + 1)
      if isObject { self.name(name) }
      if isObject, formatting.contains(.prettyPrinted) {
        emitter.removeLast()
        emitter.literal(" : ")
      }
      write(value, formatting, depth: depth + 1, leaves: leaves)
    }
    // Foundation puts an empty line into an empty container.
    if emitter.count == start { newLine(depth: 0) }
    newLine(depth: depth)
    emitter.literal(UInt8(ascii: isObject ? "}" : "]"))
  }
}
