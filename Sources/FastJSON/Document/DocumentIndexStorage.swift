import Builtin

/// Storage for index entries, tail-allocated with the object that owns it.
///
/// The generic code of `ManagedBuffer` is slower on short documents.
final class DocumentIndexStorage {
  /// The tables that `JSONView.children` has built, by the byte offset of their container.
  ///
  /// It needs no lock, since documents and views are not `Sendable`.
  ///
  /// SAFETY: each access is a single dictionary operation, so none overlaps another.
  @safe @exclusivity(unchecked) var children: [Int: [JSONView.Child]]?

  private init() {}

  static func make(capacity: Int) -> DocumentIndexStorage {
    let storage: DocumentIndexStorage = Builtin.allocWithTailElems_1(
      self, capacity._builtinWordValue, DocumentEntry.self)
    // SAFETY: no initializer has run, so the only stored property is initialised in place, before any use.
    unsafe UnsafeMutablePointer<[Int: [JSONView.Child]]?>(Builtin.addressof(&storage.children))
      .initialize(to: nil)
    return storage
  }

  /// The start of the storage; the values are trivial and need no destruction.
  var base: UnsafeMutablePointer<DocumentEntry> {
    // SAFETY: only `make` creates these objects, with values of this type after them.
    unsafe UnsafeMutablePointer(Builtin.projectTailElems(self, DocumentEntry.self))
  }
}

/// A reference to the memory of a document that costs no reference counting.
///
/// SAFETY: only views and their iterators store one. They cannot outlive the document, which owns the memory.
@safe
@usableFromInline
struct BorrowedStorage {
  private let reference: Unmanaged<DocumentIndexStorage>

  init(_ storage: DocumentIndexStorage) { unsafe reference = .passUnretained(storage) }

  var object: DocumentIndexStorage { unsafe reference.takeUnretainedValue() }
}
