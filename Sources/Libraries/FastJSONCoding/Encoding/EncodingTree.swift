import FastJSON

/// The values that a type writes in an order that the stream cannot follow.
struct EncodingTree: ~Copyable {
  enum Value: Equatable {
    /// The complete text of a value, in the session's buffer.
    case text(JSONSlice)
    /// The index of a container.
    case container(Int)
  }

  /// An object or an array.
  struct Container {
    let kind: ContainerKind
    /// How many containers enclose its contents.
    let depth: Int
    /// Who writes to it; 0 while it is closed.
    fileprivate(set) var writer: WriterID = 0
    /// The members, or the elements with empty names; a member that was replaced has no value.
    var items: [(name: String, value: Value?)] = []
    /// The indices of the members, once there are too many for a linear search.
    private var indices: [ExactName: Int] = [:]

    init(_ kind: ContainerKind, depth: Int) { (self.kind, self.depth) = (kind, depth) }

    mutating func value(named name: String) -> Value? {
      (isIndexed() ? indices[ExactName(name)] : search(name)).flatMap { items[$0].value }
    }

    /// Appends an element if `name` is nil, or else a member, which replaces one of that name.
    mutating func add(_ name: String?, _ value: Value) {
      if let name,
        let old = isIndexed()
          ? indices.updateValue(items.count, forKey: ExactName(name)) : search(name)
      {
        items[old].value = nil
      }
      items.append((name ?? "", value))
    }

    /// Whether the object is large enough for `indices`, which are then complete.
    private mutating func isIndexed() -> Bool {
      if indices.isEmpty, items.count > 16 {
        for index in items.indices { indices[ExactName(items[index].name)] = index }
      }
      return !indices.isEmpty
    }

    private func search(_ name: String) -> Int? {
      items.lastIndex { ExactName($0.name) == ExactName(name) }
    }
  }

  /// The state of an encoder.
  struct Encoder {
    /// How many containers enclose its value.
    var depth: Int = 0
    var value: Value?
    var hasSingleValue: Bool = false
  }

  var containers: UniqueBuffer<Container> = UniqueBuffer()
  /// The encoders of the unfinished values.
  var encoders: [WriterID: Encoder] = [:]
  /// Why encoding has failed, if a method that cannot throw has found it.
  var failure: String?
  /// The index of each writer's container, or -1.
  private var indexByWriter: UniqueBuffer<Int32> = UniqueBuffer()

  /// Adds a closed container, and returns its index.
  mutating func addContainer(_ kind: ContainerKind, depth: Int) -> Int {
    containers.append(Container(kind, depth: depth))
    containers[containers.count - 1].items.reserveCapacity(4)
    return containers.count - 1
  }

  /// Gives a container a writer.
  mutating func open(_ index: Int, for writer: WriterID) {
    indexByWriter.append(repeating: -1, count: max(0, Int(writer) + 1 - indexByWriter.count))
    (indexByWriter[Int(writer)], containers[index].writer) = (Int32(index), writer)
  }

  /// Disconnects a value from the writers of its containers.
  mutating func close(_ value: Value?) {
    guard case .container(let index) = value, containers[index].writer != 0 else { return }
    (indexByWriter[Int(containers[index].writer)], containers[index].writer) = (-1, 0)
    for position in containers[index].items.indices {
      let value: Value? = containers[index].items[position].value
      if case .container = value { close(value) }
    }
  }

  /// Returns the index of a writer's container, or of one that belongs to nothing if it has none.
  @inline(__always)
  mutating func index(of writer: WriterID) -> Int {
    if writer >= indexByWriter.count || indexByWriter[Int(writer)] < 0 {
      open(addContainer(.array, depth: 0), for: writer)
    }
    return Int(indexByWriter[Int(writer)])
  }

  /// Adds the container at a scanner's position, whose text may lack its closing brackets.
  ///
  /// - Parameter writers: who writes to the containers that begin at some positions. Other
  ///   containers within it remain text, unless it is nil.
  mutating func read(_ scanner: inout JSONScanner, depth: Int, writers: [Int: WriterID]?) -> Int {
    let (start, isObject): (Int, Bool) = (scanner.position, (try? scanner.peek()) == .object)
    let index: Int = addContainer(isObject ? .object : .array, depth: depth)
    if let writer = writers?[start] { open(index, for: writer) }
    do throws(JSONError) {
      if isObject { try scanner.beginObject() } else { try scanner.beginArray() }
      while isObject ? true : try scanner.nextElement() {
        var name: String = ""
        if isObject {
          guard let next = try scanner.nextName() else { break }
          name = scanner.text(of: next)
        }
        let kind: JSONKind = try scanner.peek()
        let value: Value =
          (kind == .object || kind == .array)
            && (writers == nil || writers?[scanner.position] != nil)
          ? .container(read(&scanner, depth: depth + 1, writers: writers))
          : .text(try scanner.value())
        containers[index].items.append((name, value))
      }
    } catch {
      // The text is valid as far as it goes, but a raw value may add more levels than can be read.
      if error.kind == .tooDeep { failure = FastJSONEncoder.tooDeep }
    }
    return index
  }
}
