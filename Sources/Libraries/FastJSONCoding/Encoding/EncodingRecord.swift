/// A member that was begun by `nestedContainer`, `nestedUnkeyedContainer` or `superEncoder`.
struct BegunValue {
  let container: EncodingHandle
  let name: String
  let handle: EncodingHandle
}

/// A value that has been begun.
struct EncodingRecord {
  enum Kind: UInt8 { case nothing, single, object, array }

  /// A number that no other record of the session has.
  let serial: UInt32
  /// The index of the record around this one, or -1.
  let outer: Int32
  /// The height of the stack of keys.
  let pathDepth: UInt32
  /// The index of the patch that holds its text; -1 for the main text.
  let buffer: Int
  /// Whether the names are data, and not converted.
  var keepsNames: Bool
  var kind = Kind.nothing
  var hasEnded = false
  /// How many members or elements there are.
  var count: Int32 = 0
  /// Of an object, where its names begin among the hashes.
  var firstHash: Int32 = 0
  /// Of an object, a bit for each value of six bits of a name's hash.
  var filter: UInt64 = 0
  /// Once it has ended, the byte offset of its closing bracket.
  var end = 0
}

/// Refers to a record; the serial number reveals a stale handle.
struct EncodingHandle: Equatable {
  let index: Int32
  let serial: UInt32
}

/// A state that a session can go back to.
struct EncodingMark {
  let byteCount: Int
  let recordCount: Int
  let hashCount: Int
  let memberCount: Int32
}
