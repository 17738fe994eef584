/// A member whose value was begun by hand.
struct BegunValue {
  let container: EncodingHandle
  let name: String
  let handle: EncodingHandle
}

/// What has been begun: a value, or what it turned out to be.
struct EncodingRecord {
  enum Kind: UInt8 { case nothing, single, object, array }

  /// A number that no other record of the session has.
  let serial: UInt32
  /// The index of the record around this one, or -1.
  let outer: Int32
  /// How high the stack of keys is.
  let pathDepth: UInt32
  /// What the text of it is written to.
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

/// The handle by which a record is written to.
struct EncodingHandle: Equatable {
  let index: Int32
  let serial: UInt32
}

/// A state of a session.
struct EncodingMark {
  let byteCount: Int
  let recordCount: Int
  let hashCount: Int
  let memberCount: Int32
}
