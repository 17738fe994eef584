/// The containers that are open while a value is skipped.
///
/// An index is a stack that also records the names and values that the scanner reports. For the other stacks
/// these reports compile to nothing.
protocol ContainerStack: ~Copyable {
  /// How many containers are open.
  var count: Int { get }
  /// How many containers may be open.
  var depthMax: Int { get }
  /// Whether the innermost is an object.
  var isObject: Bool { get }
  /// Opens a container that is not empty; its first byte is at `start`.
  ///
  /// - Returns: false if the stack is full.
  mutating func push(isObject: Bool, at start: Int) -> Bool
  /// Closes the innermost container; its last byte is before `end`.
  mutating func pop(at end: Int)
  /// Reports a plain ASCII name whose value begins at `start`.
  mutating func addMember(name: JSONSlice, at start: Int)
  /// Reports a name from the slow path whose value begins at `start`.
  mutating func addMember(irregularName name: JSONString, at start: Int)
  /// Reports a string value.
  mutating func addString(_ string: JSONString, isPlainASCII: Bool)
  /// Reports a number, a literal or an empty container.
  mutating func addLeaf(_ kind: JSONKind, from start: Int, to end: Int)
}

extension ContainerStack where Self: ~Copyable {
  @inline(__always)
  var depthMax: Int { JSONScanner.maximumDepth }

  @inline(__always)
  mutating func addMember(name: JSONSlice, at start: Int) {}

  @inline(__always)
  mutating func addMember(irregularName name: JSONString, at start: Int) {}

  @inline(__always)
  mutating func addString(_ string: JSONString, isPlainASCII: Bool) {}

  @inline(__always)
  mutating func addLeaf(_ kind: JSONKind, from start: Int, to end: Int) {}
}

/// A stack of up to 64 open containers, one bit each, with the innermost in the lowest bit.
struct OpenContainers: ContainerStack {
  private(set) var count = 0
  private var bits: UInt64 = 0

  @inline(__always)
  var isObject: Bool { bits & 1 == 1 }

  @inline(__always)
  mutating func push(isObject: Bool, at start: Int) -> Bool {
    guard count < 64 else { return false }
    bits = bits &<< 1 | (isObject ? 1 : 0)
    count &+= 1
    return true
  }

  @inline(__always)
  mutating func pop(at end: Int) {
    count &-= 1
    bits &>>= 1
  }
}

/// Up to `JSONScanner.maximumDepth` open containers.
struct ManyOpenContainers: ContainerStack {
  private(set) var count = 0
  /// The innermost containers, up to 64, with the last one opened in the lowest bit.
  private var innermost: UInt64 = 0
  /// Full words of enclosing containers, outermost first.
  private var outer: InlineArray<16, UInt64> = .init(repeating: 0)

  var isObject: Bool { innermost & 1 == 1 }

  mutating func push(isObject: Bool, at start: Int) -> Bool {
    guard count < JSONScanner.maximumDepth else { return false }
    if count & 63 == 0, count > 0 { outer[(count &>> 6) &- 1] = innermost }
    innermost = innermost &<< 1 | (isObject ? 1 : 0)
    count &+= 1
    return true
  }

  mutating func pop(at end: Int) {
    count &-= 1
    innermost &>>= 1
    if count & 63 == 0, count > 0 { innermost = outer[(count &>> 6) &- 1] }
  }
}
