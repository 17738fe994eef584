import Synchronization

/// A stored property that forces the compiler to pass its enclosing noncopyable value by address.
///
/// Without it, each call of a borrowing method copies all bytes of the value. It works because an
/// atomic must have a stable address.
package struct PassByAddress: ~Copyable {
  private let word = Atomic(false)

  package init() {}
}
