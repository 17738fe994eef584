import Platform

/// Generates the clients' operations, like the generator of Jepsen's kafka workload.
///
/// From `jepsen.tests.kafka` and `elle.list-append`, with transactions of one micro-operation:
///
/// - A fixed number of keys are active, and each is replaced after its maximum of writes (`LiveKeys`).
/// - Half the operations are sends and half are polls. A send takes an active key and its next value.
/// - One operation in 64 is an assign of one active key. One assign in three adds every key with an
///   acknowledged offset above all of its polled offsets.
/// - If a crash ratio is set, the generator also decides which operations crash their client.
///
/// The operations depend only on the seed and the replies. Against a node that answers in request order, a
/// closed loop makes the same requests every time, up to the time limit.
struct KafkaGenerator: Sendable {
  /// An operation.
  enum Step: Equatable, Sendable {
    case send(key: Int, value: Int)
    case poll
    case assign(keys: [Int])
  }

  private static let unpolledChance = Chance(1.0 / 3)

  private var random: SplitMix64
  private let pollChance: Chance
  private let assignChance: Chance
  private let crashChance: Chance

  private(set) var liveKeys: LiveKeys
  /// The highest offsets of each key, indexed by key.
  private var marks: [Marks]
  /// The keys with acknowledged offsets above every polled one.
  private(set) var unpolledKeys: [Int] = []

  /// The highest known offsets of a key; -1 if there is none.
  private struct Marks {
    /// The highest acknowledged offset since the key was last polled to its end.
    var sent: Int64 = -1
    /// The highest polled offset since the key was last polled to its end.
    var polled: Int64 = -1
    /// The highest offset that was ever acknowledged or polled.
    var seen: Int64 = -1
    /// The key's index in `unpolledKeys`, or -1.
    var unpolledIndex: Int32 = -1
  }

  init(_ workload: KafkaOptions, _ keys: KeyOptions = KeyOptions(), seed: UInt64) {
    random = SplitMix64(seed: seed)
    pollChance = Chance(workload.pollRatio)
    assignChance = Chance(workload.assignRatio)
    crashChance = Chance(workload.crashRatio ?? 0)
    liveKeys = LiveKeys(keys)
    marks = Array(repeating: Marks(), count: keys.count)
  }

  /// The number of keys created so far.
  var keyCount: Int { marks.count }

  /// Creates all keys up to this one.
  mutating func know(key: Int) {
    while marks.count <= key { marks.append(Marks()) }
  }

  /// The highest offset that was acknowledged or polled for a key; `nil` when there is none.
  func highestOffset(ofKey key: Int) -> Int64? {
    marks[key].seen < 0 ? nil : marks[key].seen
  }

  /// Decides at random whether the client crashes before its next step.
  mutating func drawCrash() -> Bool { random.chance(crashChance) }

  /// Generates the next step.
  ///
  /// O(1), but O(unpolled keys) for an assign that adds them.
  mutating func next() -> Step {
    if random.chance(assignChance) { return .assign(keys: drawKeys()) }
    if random.chance(pollChance) { return .poll }
    let place = liveKeys.drawPlace(&random)
    if liveKeys.replaceIfFull(at: place) { marks.append(Marks()) }
    let value = liveKeys.nextValue(at: place)
    return .send(key: liveKeys.names[place], value: value)
  }

  /// Records that a send was acknowledged.
  mutating func acknowledge(key: Int, offset: Int64) {
    marks[key].sent = max(marks[key].sent, offset)
    updateUnpolled(key, offset)
  }

  /// Records the highest offset that a poll returned for a key.
  ///
  /// Unknown keys are ignored, because no assign requests them.
  mutating func polled(key: Int, offset: Int64) {
    guard key < marks.count else { return }
    marks[key].polled = max(marks[key].polled, offset)
    updateUnpolled(key, offset)
  }

  private mutating func updateUnpolled(_ key: Int, _ offset: Int64) {
    if offset > marks[key].seen { marks[key].seen = offset }
    if marks[key].polled < marks[key].sent {
      if marks[key].unpolledIndex < 0 {
        marks[key].unpolledIndex = Int32(unpolledKeys.count)
        unpolledKeys.append(key)
      }
      return
    }
    marks[key].sent = -1
    marks[key].polled = -1
    let index = Int(marks[key].unpolledIndex)
    guard index >= 0 else { return }
    marks[key].unpolledIndex = -1
    let last = unpolledKeys.removeLast()
    if last != key {
      unpolledKeys[index] = last
      marks[last].unpolledIndex = Int32(index)
    }
  }

  private mutating func drawKeys() -> [Int] {
    let key = liveKeys.names[liveKeys.drawPlace(&random)]
    var keys = random.chance(Self.unpolledChance) ? unpolledKeys : []
    if !keys.contains(key) { keys.append(key) }
    return keys
  }
}
