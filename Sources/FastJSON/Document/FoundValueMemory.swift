import Builtin

/// Room for values, in one allocation with the object that owns it.
///
/// `ManagedBuffer` does the same, but its generic code makes a short document 5 % slower.
final class FoundValueMemory {
  private init() {}

  static func make(capacity: Int) -> FoundValueMemory {
    Builtin.allocWithTailElems_1(self, capacity._builtinWordValue, FoundValue.self)
  }

  /// Where the room begins; the values need no destruction.
  var base: UnsafeMutablePointer<FoundValue> {
    // SAFETY: only `make` creates these objects, with values of this type after them.
    unsafe UnsafeMutablePointer(Builtin.projectTailElems(self, FoundValue.self))
  }
}
