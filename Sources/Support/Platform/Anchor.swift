import Synchronization

/// A member that makes a large noncopyable value be passed by reference.
///
/// Without it, each call of a borrowing method copies all bytes of the value. An atomic must stay in
/// place.
package struct Anchor: ~Copyable {
  private let word = Atomic(false)

  package init() {}
}
