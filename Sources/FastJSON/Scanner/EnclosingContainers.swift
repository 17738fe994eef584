/// A stack of the containers that enclose a scanner's position, two bits each.
///
/// The bits are the `State` that follows a value in the container. An empty stack yields
/// `State.end`.
///
/// Up to 32 of the innermost containers are held in a register. Deeper nesting spills to a heap array.
@usableFromInline
@frozen
struct EnclosingContainers {
  /// The number of open containers, including those of unknown kind around the scanner's start.
  @usableFromInline var depth: Int
  /// The innermost containers, up to 32, with the last one opened in the lowest bits.
  ///
  /// No entry is zero, so the word is zero exactly when it holds no container.
  @usableFromInline var innermost: UInt64 = 0
  /// Full words of enclosing containers, outermost first; nil until the first spill.
  @usableFromInline var outer: [UInt64]?

  @inlinable
  init(depth: Int) { self.depth = depth }

  /// What may be read after a value in the innermost container, or at the top level.
  @inlinable
  @inline(__always)
  var stateAfterValue: JSONScanner.State {
    JSONScanner.State(byte: UInt8(truncatingIfNeeded: innermost & 3))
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

  /// Opens a container; the register must not be full.
  @inlinable
  @inline(__always)
  mutating func pushInRegister(isObject: Bool) {
    let state: JSONScanner.State = isObject ? .nextName : .nextElement
    innermost = innermost &<< 2 | UInt64(state.byte)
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

  /// Closes the innermost container, unless the register may need a refill, which takes a call.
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

  /// Moves the full register to the heap array.
  @usableFromInline
  @inline(never)
  mutating func spill() {
    var words = outer ?? []
    outer = nil
    words.append(innermost)
    outer = words
    innermost = 0
  }

  /// Restores the most recently spilled word, if there is one.
  @usableFromInline
  @inline(never)
  mutating func refill() {
    guard var words = outer else { return }
    outer = nil
    innermost = words.popLast() ?? 0
    outer = words
  }
}
