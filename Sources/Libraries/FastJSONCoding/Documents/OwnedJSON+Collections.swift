extension OwnedJSON {
  /// The elements of an array.
  ///
  /// Access by position takes O(1), after one pass over a large array at the first access.
  public struct Elements: RandomAccessCollection, Sendable {
    let array: OwnedJSON

    /// The position of the first element, which is 0.
    public var startIndex: Int { 0 }
    /// The number of elements.
    public var endIndex: Int { array.count }

    /// The element at a position in `indices`.
    public subscript(position: Int) -> OwnedJSON {
      OwnedJSON(array.document, at: array.document.child(at: position, of: array.index))
    }
  }

  /// The members of an object, in document order and including duplicates.
  ///
  /// Access by position takes O(1), after one pass over a large object at the first access.
  public struct Members: RandomAccessCollection, Sendable {
    let object: OwnedJSON

    /// The position of the first member, which is 0.
    public var startIndex: Int { 0 }
    /// The number of members.
    public var endIndex: Int { object.count }

    /// The member at a position in `indices`.
    public subscript(position: Int) -> (name: String, value: OwnedJSON) {
      let value: UInt32 = object.document.child(at: position, of: object.index)
      return (object.document.name(ofValueAt: value), OwnedJSON(object.document, at: value))
    }
  }
}
