import FastJSON

/// One parsed request: its operation, its sender and its `msg_id`.
///
/// A request holds no bytes. Its slices are positions in the text that it was parsed from, so it is
/// valid only together with that text, and creating it takes a few stores.
struct Request {
  private let packedSource: PackedSlice
  private let packedDestination: PackedSlice
  private let packedMessageID: PackedSlice
  let operation: Operation

  @inline(__always)
  init(
    source: JSONSlice, destination: JSONSlice, messageID: JSONSlice?, operation: Operation
  ) {
    packedSource = PackedSlice(source)
    packedDestination = PackedSlice(destination)
    packedMessageID = PackedSlice(messageID ?? JSONSlice(start: 0, end: 0))
    self.operation = operation
  }

  /// The contents of `src`, still escaped, which the reply copies.
  var source: JSONSlice { packedSource.slice }

  /// The contents of `dest`, still escaped.
  var destination: JSONSlice { packedDestination.slice }

  /// The digits of `msg_id`; empty if the request has none.
  var messageID: JSONSlice { packedMessageID.slice }

  /// The requests of Maelstrom's kafka workload (`doc/workloads.md`, § Kafka).
  enum Operation {
    /// `init`: the name of the node, still escaped, and the array of all names.
    case initialize(nodeID: PackedSlice, nodeIDs: PackedSlice)
    /// `send`: appends `payload`, any JSON value, to the log of `key`.
    case send(key: Key, payload: PackedSlice)
    /// `poll`: for each entry, the records of a key from an offset on.
    case poll(EntryRange)
    /// `commit_offsets`: for each entry, a key has been processed up to and including an offset.
    case commitOffsets(EntryRange)
    /// `list_committed_offsets`: for each entry, the committed offset of a key.
    case listCommittedOffsets(EntryRange)
    /// `replicate`: the body of another node's message, and the contents of its `type`.
    case replicate(body: PackedSlice, type: PackedSlice)
    /// A request that gets an error reply.
    case refuse(Refusal)
  }
}

/// A slice in half the memory, so that requests are small: lines are shorter than 2 GiB.
struct PackedSlice {
  private let start: UInt32
  private let count: UInt32

  @inline(__always)
  init(_ slice: JSONSlice) {
    start = UInt32(truncatingIfNeeded: slice.start)
    count = UInt32(truncatingIfNeeded: slice.count)
  }

  @inline(__always)
  var slice: JSONSlice { JSONSlice(start: Int(start), end: Int(start) &+ Int(count)) }
}

/// The indices of a request's entries in its batch.
struct EntryRange {
  private let first: UInt32
  private let end: UInt32

  @inline(__always)
  init(_ range: Range<Int>) {
    first = UInt32(truncatingIfNeeded: range.lowerBound)
    end = UInt32(truncatingIfNeeded: range.upperBound)
  }

  @inline(__always)
  var indices: Range<Int> { Int(first)..<max(Int(first), Int(end)) }
}

/// The key of a log, as bytes to look it up by: decoded, so that `"\u0061"` is the same key as `"a"`.
struct Key {
  /// The first eight bytes, the first in the lowest byte, and zeros beyond the end.
  let word: UInt64
  private let start: UInt32
  /// The number of bytes, and `decodedFlag`.
  ///
  /// A `Bool` would have spare bits, in which `Request.Operation` would store its case; reading the case would
  /// then be slow.
  private let countAndFlag: UInt32

  private static var decodedFlag: UInt32 { 1 << 31 }

  @inline(__always)
  init(word: UInt64, slice: JSONSlice, isDecoded: Bool) {
    self.word = word
    start = UInt32(truncatingIfNeeded: slice.start)
    countAndFlag = UInt32(truncatingIfNeeded: slice.count) | (isDecoded ? Self.decodedFlag : 0)
  }

  var byteCount: Int { Int(countAndFlag & ~Self.decodedFlag) }

  /// Whether the key has no escapes and at most eight bytes, in one comparison; `word` then holds all of it.
  var isPlainWord: Bool { countAndFlag <= 8 }

  var slice: JSONSlice { JSONSlice(start: Int(start), end: Int(start) &+ byteCount) }

  /// Whether the key had escapes, so that `slice` refers to the batch's decoded keys instead of the text.
  var isDecoded: Bool { countAndFlag & Self.decodedFlag != 0 }
}

/// A key and an offset: a member of the `offsets` of a poll or a commit, or an element of `keys`,
/// which has no offset.
struct KeyAndOffset {
  let key: Key
  /// The name of a key that had escapes; unused otherwise.
  private let escapedName: PackedSlice
  let offset: Int64

  @inline(__always)
  init(key: Key, name: JSONSlice, offset: Int64) {
    self.key = key
    escapedName = PackedSlice(name)
    self.offset = offset
  }

  /// Creates an entry whose key has no escapes: its bytes are those between the quotes.
  @inline(__always)
  init(_ key: JSONSlice, _ word: UInt64, offset: Int64) {
    self.init(
      key: Key(word: word, slice: key, isDecoded: false), name: JSONSlice(start: 0, end: 0),
      offset: offset)
  }

  /// The key as the request wrote it, with its quotes: the form in which it is sent back.
  @inline(__always)
  var name: JSONSlice {
    key.isDecoded
      ? escapedName.slice : JSONSlice(start: key.slice.start &- 1, end: key.slice.end &+ 1)
  }
}
