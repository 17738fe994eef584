import Builtin

/// Storage for index entries, tail-allocated with the object that owns it.
///
/// The generic code of `ManagedBuffer` is slower on short documents.
final class FoundValueMemory {
  /// The tables that `JSONView.children` has built, by the byte offset of their container.
  ///
  /// It needs no lock, since documents and views are not `Sendable`.
  ///
  /// SAFETY: each access is a single dictionary operation, so none overlaps another.
  @safe @exclusivity(unchecked) var children: [Int: [JSONView.Child]]?

  private init() {}

  static func make(capacity: Int) -> FoundValueMemory {
    let memory: FoundValueMemory = Builtin.allocWithTailElems_1(
      self, capacity._builtinWordValue, FoundValue.self)
    // SAFETY: no initializer has run, so the only stored property is initialised in place, before any use.
    unsafe UnsafeMutablePointer<[Int: [JSONView.Child]]?>(Builtin.addressof(&memory.children))
      .initialize(to: nil)
    return memory
  }

  /// The start of the storage; the values are trivial and need no destruction.
  var base: UnsafeMutablePointer<FoundValue> {
    // SAFETY: only `make` creates these objects, with values of this type after them.
    unsafe UnsafeMutablePointer(Builtin.projectTailElems(self, FoundValue.self))
  }
}

/// A reference to the memory of a document that costs no reference counting.
///
/// SAFETY: only views and their iterators store one. They cannot outlive the document, which owns the memory.
@safe
@usableFromInline
struct BorrowedMemory {
  private let reference: Unmanaged<FoundValueMemory>

  init(_ memory: FoundValueMemory) { unsafe reference = .passUnretained(memory) }

  var object: FoundValueMemory { unsafe reference.takeUnretainedValue() }
}
