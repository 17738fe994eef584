// Detection of duplicate names in an object.
//
// Duplicates are rare, so the check must be cheap. Six bits of a name's 64-bit hash select a bit of a
// filter. If that bit is clear, the name is new. Otherwise the hash is searched among the earlier ones:
// linearly if they are few, in a table if they are many.
//
// Two names may have the same hash, so a match only means that they may be equal, and the caller compares
// them. The hash is randomly seeded, so that names cannot be chosen to collide.

/// A randomly seeded hash function for names.
struct NameHash {
  private let seed: UInt64
  private let factor: UInt64

  /// The function of this process; a session copies it, since each access to a lazy global is a call.
  static let shared = NameHash(
    seed: .random(in: 0 ... .max), factor: .random(in: 0 ... .max) | 1)

  /// Hashes a name, eight bytes at a time; each step is one multiplication to 128 bits.
  ///
  /// - Parameter inspect: receives each word. The last two may overlap, and a short name is padded with spaces.
  @inline(__always)
  func callAsFunction(
    _ bytes: RawSpan, start: Int, count: Int, inspect: (UInt64) -> Void = { _ in }
  ) -> UInt64 {
    var hash: UInt64 = seed &* UInt64(truncatingIfNeeded: count &+ 1)
    @inline(__always)
    func add(_ word: UInt64) {
      inspect(word)
      let product: (high: UInt64, low: UInt64) = (hash ^ word).multipliedFullWidth(by: factor)
      hash = product.high ^ product.low
    }
    guard count >= 8 else {
      let padding: UInt64 = 0x2020_2020_2020_2020 &<< UInt64(truncatingIfNeeded: count &* 8)
      add(bytes.word(at: start, count: count) | padding)
      return hash
    }
    let last: Int = start &+ count &- 8
    var position: Int = start
    while position < last {
      add(bytes.word(at: position, count: 8))
      position &+= 8
    }
    add(bytes.word(at: last, count: 8))
    return hash
  }
}

/// The set of the hashes of an object's names.
struct NameComparison {
  /// A Bloom filter of the hashes in `few`, indexed by their top six bits.
  private var filter: UInt64 = 0
  private var count = 0
  private var few = InlineArray<32, UInt64>(repeating: 0)
  /// An open-addressing table that is at most half full; 0 marks an empty slot.
  private var many: [UInt64] = []

  /// Adds the hash of a name.
  ///
  /// - Returns: whether it has been added before.
  @inline(__always)
  mutating func insert(_ hash: UInt64) -> Bool {
    let bit = 1 &<< (hash &>> 58)
    if count < few.count {
      if filter & bit != 0 {
        for index in 0..<count where few[index] == hash { return true }
      }
      filter |= bit
      few[count] = hash
      count &+= 1
      return false
    }
    return insertAmongMany(hash)
  }

  @inline(never)
  private mutating func insertAmongMany(_ hash: UInt64) -> Bool {
    if many.isEmpty {
      many = Array(repeating: 0, count: 128)
      for index in 0..<few.count { _ = place(few[index]) }
    } else if count >= many.count / 2 {
      let smaller = many
      many = Array(repeating: 0, count: smaller.count * 2)
      for other in smaller where other != 0 { _ = place(other) }
    }
    count &+= 1
    return place(hash)
  }

  /// Inserts a hash into the table, and returns whether it was already present.
  private mutating func place(_ hash: UInt64) -> Bool {
    let hash = hash == 0 ? 1 : hash
    let mask = many.count &- 1
    var index = Int(truncatingIfNeeded: hash) & mask
    while many[index] != 0 {
      if many[index] == hash { return true }
      index = (index &+ 1) & mask
    }
    many[index] = hash
    return false
  }
}
