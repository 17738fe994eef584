import FastJSON
import LinePipeline
import LogStore
import Platform

/// Parsed requests that wait to be executed, and the keys that they name.
///
/// A batch is filled from one text and executed before that text changes. Its memory is used again
/// for the next one, so that once it has grown to the size of the traffic nothing is allocated.
struct RequestBatch: MessageBatch, ~Copyable {
  /// How many requests, and entries, there is room for at first.
  private static let initialCapacity = 256
  /// How many requests, entries, and bytes of decoded keys, the memory that is kept has room for.
  private static let keptRequestCountMax = 4 * 1024
  private static let keptEntryCountMax = 16 * 1024
  private static let keptKeyByteCountMax = 256 * 1024

  /// The requests, in the order in which they came.
  var requests = BatchColumn<Request>(capacity: initialCapacity)
  /// The entries of polls, commits and lists; an operation holds its range.
  var entries = BatchColumn<KeyAndOffset>(capacity: initialCapacity)
  /// Detects duplicates among the keys of the request that is being parsed.
  var keyFilter = KeyFilter()
  /// The hash table of `removeDuplicateKeys`, which is empty between its calls, and the hash.
  var keySlots: BatchColumn<UInt32> = BatchColumn(capacity: initialCapacity)
  let keyHash: KeyHash = KeyHash(seed: .random(in: .min ... .max))
  /// The bytes of keys that held escapes.
  var decodedKeys: [UInt8] = [] { didSet { hasMore = true } }
  /// Messages of peers that are decoded already, with the indices of their requests.
  var replicateMessages: [(request: Int, message: ReplicateMessage)] = [] {
    didSet { hasMore = true }
  }
  /// Whether there may be decoded keys or messages of peers, which is rare.
  private var hasMore = false
  /// How many bytes of lines the requests were parsed from.
  var byteCount = 0
  private let passByAddress = PassByAddress()

  init() {}

  var count: Int { requests.count }

  /// The bytes of a key of this batch, which was parsed from `text`.
  @_lifetime(borrow self, copy text)
  func bytes(of key: Key, in text: RawSpan) -> RawSpan {
    // SAFETY: `bytes` is unsafe for types with padding; UInt8 has none.
    key.isDecoded
      ? unsafe decodedKeys.span.bytes.extracting(key.slice) : text.extracting(key.slice)
  }

  /// Removes all requests and retains a bounded capacity.
  @inline(__always)
  mutating func removeAll() {
    byteCount = 0
    requests.removeAll(keptCapacity: Self.keptRequestCountMax)
    entries.removeAll(keptCapacity: Self.keptEntryCountMax)
    if hasMore { removeMore() }
  }

  @inline(never)
  private mutating func removeMore() {
    decodedKeys.removeAll(keepingCapacity: decodedKeys.capacity <= Self.keptKeyByteCountMax)
    replicateMessages.removeAll()
    hasMore = false
  }
}
