/// The containers around the place that a scanner has reached, as a stack of two bits each.
///
/// The bits say what is due after a value in the container. If there is none, they are those of the end.
///
/// The innermost 32 are in a register. What lies around them is in memory that few texts ever need.
@usableFromInline
@frozen
struct EnclosingContainers {
  /// How many there are, with those around the scanner's beginning, of which nothing else is known.
  @usableFromInline var depth: Int
  /// The innermost of them, up to 32, the last one opened in the lowest bits.
  ///
  /// Two bits are never both zero, so that this is zero exactly if the register has none left.
  @usableFromInline var innermost: UInt64 = 0
  /// Full words of those around them, the outermost first; nil if there never were any.
  @usableFromInline var outer: [UInt64]?

  @inlinable
  init(depth: Int) { self.depth = depth }

  /// What may be read after a value that stands in the innermost container, or in none.
  @inlinable
  @inline(__always)
  var dueAfterValue: JSONScanner.Due {
    JSONScanner.Due(byte: UInt8(truncatingIfNeeded: innermost & 3))
  }

  /// Whether the register has no room for another one.
  @inlinable
  @inline(__always)
  var isFull: Bool { innermost &>> 62 != 0 }

  /// Opens a container in the innermost one.
  @inlinable
  @inline(__always)
  mutating func push(isObject: Bool) {
    if isFull { spill() }
    pushInRegister(isObject: isObject)
  }

  /// The same if the register has room.
  @inlinable
  @inline(__always)
  mutating func pushInRegister(isObject: Bool) {
    let due: JSONScanner.Due = isObject ? .nextName : .nextElement
    innermost = innermost &<< 2 | UInt64(due.byte)
    depth &+= 1
  }

  /// Closes the innermost container.
  ///
  /// - Precondition: there is one.
  @inlinable
  @inline(__always)
  mutating func pop() {
    depth &-= 1
    innermost &>>= 2
    if innermost == 0 { refill() }
  }

  /// The same, unless the register may need a refill, which takes a call.
  ///
  /// - Returns: whether it was closed.
  @inlinable
  @inline(__always)
  mutating func popInRegister() -> Bool {
    let rest = innermost &>> 2
    if _slowPath(rest == 0), depth > 1 { return false }
    innermost = rest
    depth &-= 1
    return true
  }

  /// Puts a full word away.
  @usableFromInline
  @inline(never)
  mutating func spill() {
    var words = outer ?? []
    outer = nil
    words.append(innermost)
    outer = words
    innermost = 0
  }

  /// Takes the word back that was put away last, if there is one.
  @usableFromInline
  @inline(never)
  mutating func refill() {
    guard var words = outer else { return }
    outer = nil
    innermost = words.popLast() ?? 0
    outer = words
  }
}
