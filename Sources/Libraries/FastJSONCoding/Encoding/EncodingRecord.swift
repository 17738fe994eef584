/// A member that was begun by `nestedContainer`, `nestedUnkeyedContainer` or `superEncoder`.
struct NestedValue {
  let container: EncodingHandle
  let name: String
  let handle: EncodingHandle
}

/// The encoding state of one value.
struct EncodingRecord {
  enum Kind: UInt8 { case nothing, single, object, array }

  /// A number that is unique among the session's records.
  let serial: UInt32
  /// The index of the enclosing record, or -1.
  let outer: Int32
  /// The depth of the key stack.
  let pathDepth: UInt32
  /// The index of the patch that holds its output; -1 for the main output.
  let buffer: Int
  /// Whether the names are data, and not converted.
  var preservesNames: Bool
  var kind = Kind.nothing
  var hasEnded = false
  /// How many members or elements there are.
  var count: Int32 = 0
  /// For an object, the index of its first name in the session's `hashes`.
  var firstHash: Int32 = 0
  /// For an object, a Bloom filter of its names, indexed by the top six bits of their hashes.
  var filter: UInt64 = 0
  /// Once it has ended, the byte offset of its closing bracket.
  var end = 0
}

/// Refers to a record; the serial number reveals a stale handle.
struct EncodingHandle: Equatable {
  let index: Int32
  let serial: UInt32
}

/// A checkpoint that a session can roll back to.
struct EncodingMark {
  let byteCount: Int
  let recordCount: Int
  let hashCount: Int
  let memberCount: Int32
}
