import FastJSON
import LogStore
import MKLinePipeline
import MKPlatform

/// Parsed requests that wait to be executed, and the keys that they name.
///
/// A batch is filled from one text and executed before that text changes. The next batch reuses its memory,
/// so nothing is allocated in the steady state.
struct RequestBatch: MessageBatch, ~Copyable {
  /// The initial capacity for requests and for entries.
  private static let initialCapacity = 256
  /// The capacities that are retained between batches.
  private static let retainedRequestCountMax = 4 * 1024
  private static let retainedEntryCountMax = 16 * 1024
  private static let retainedKeyByteCountMax = 256 * 1024

  /// The requests, in order of arrival.
  var requests = UniqueBuffer<Request>(capacity: initialCapacity)
  /// The entries of polls, commits and lists; an operation holds its range.
  var entries: UniqueBuffer<KeyAndOffset>
  /// The most entries, and so the most keys of one request; the capacity never exceeds it.
  let keyCountMax: Int
  /// Detects duplicates among the keys of the request that is being parsed.
  var keyFilter = KeyFilter()
  /// The hash table of `removeDuplicateKeys`, which is empty between its calls, and the hash.
  var keySlots: UniqueBuffer<UInt32> = UniqueBuffer(capacity: initialCapacity)
  let keyHash: KeyHash = KeyHash(seed: .random(in: .min ... .max))
  /// The bytes of keys that held escapes.
  var decodedKeys: [UInt8] = [] { didSet { hasRareContents = true } }
  /// Messages of peers that are decoded already, with the indices of their requests.
  var replicateMessages: [(request: Int, message: ReplicateMessage)] = [] {
    didSet { hasRareContents = true }
  }
  /// Whether there may be decoded keys or messages of peers, which is rare.
  private var hasRareContents = false
  /// How many bytes of lines the requests were parsed from.
  var byteCount = 0
  private let passByAddress = PassByAddress()

  init() { self.init(keyCountMax: MemoryBudget.ofProcess.keyCountMax) }

  init(keyCountMax: Int) {
    self.keyCountMax = keyCountMax
    entries = UniqueBuffer(capacity: min(Self.initialCapacity, keyCountMax))
  }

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
    requests.removeAll(capacityMax: Self.retainedRequestCountMax)
    entries.removeAll(capacityMax: Self.retainedEntryCountMax)
    if hasRareContents { removeRareContents() }
  }

  @inline(never)
  private mutating func removeRareContents() {
    decodedKeys.removeAll(keepingCapacity: decodedKeys.capacity <= Self.retainedKeyByteCountMax)
    replicateMessages.removeAll()
    hasRareContents = false
  }
}
