// A possibility consists of the register's value, the open required operations that have taken effect, and
// the optional operations that have taken effect.
//
// Of two possibilities with the same value and the same open writes in effect, A *covers* B if A satisfies
// every open read that B does and uses only optional operations that B uses. Every continuation of B is
// then a continuation of A, so B can be dropped. This makes unanswered operations tractable: n of them
// allow 2ⁿ combinations, but an order that does not use one covers all orders that use it to reach the same
// state.

/// One way in which the operations so far may have taken effect.
struct Possibility: Equatable {
  var value: RegisterValue
  /// The slots of open required operations that have taken effect.
  var done: UInt64
  /// The slots of optional operations that have taken effect.
  var used: UInt64
}

/// A set of possibilities in which none is covered by one that was inserted earlier.
struct PossibilitySet {
  private static let none = UInt32.max

  private(set) var elements: [Possibility] = []
  /// A chained hash table, keyed by the value and the writes in effect.
  private var heads: [UInt32] = Array(repeating: none, count: 16)
  private var previous: [UInt32] = []

  /// The number of comparisons that `insert` has made since the set was created.
  private(set) var comparisonCount: Int = 0

  var count: Int { elements.count }

  mutating func removeAll() {
    // Clearing takes time in proportion to the elements, however large the table has grown.
    for element in elements.indices { heads[bucket(of: elements[element])] = Self.none }
    elements.removeAll(keepingCapacity: true)
    previous.removeAll(keepingCapacity: true)
  }

  /// The slots of the open reads, which are excluded from the hash key.
  var reads: UInt64 = 0

  /// Adds a possibility, unless an existing one covers it.
  ///
  /// - Returns: whether it was added.
  mutating func insert(_ added: Possibility) -> Bool {
    var index = heads[bucket(of: added)]
    while index != Self.none {
      comparisonCount += 1
      if covers(elements[Int(index)], added) { return false }
      index = previous[Int(index)]
    }
    if elements.count >= heads.count { grow() }
    link(added)
    return true
  }

  private mutating func link(_ added: Possibility) {
    let head = bucket(of: added)
    previous.append(heads[head])
    heads[head] = UInt32(elements.count)
    elements.append(added)
  }

  private func covers(_ one: Possibility, _ other: Possibility) -> Bool {
    one.value == other.value && one.done & ~reads == other.done & ~reads
      && one.done & other.done == other.done && one.used & other.used == one.used
  }

  private func bucket(of element: Possibility) -> Int {
    let mixed =
      (UInt64(element.value) &+ 1) &* 0x9E37_79B9_7F4A_7C15
      ^ (element.done & ~reads) &* 0xC2B2_AE3D_27D4_EB4F
    return Int(truncatingIfNeeded: (mixed ^ mixed >> 32) & UInt64(heads.count - 1))
  }

  private mutating func grow() {
    let old = elements
    heads = Array(repeating: Self.none, count: heads.count * 2)
    elements.removeAll(keepingCapacity: true)
    previous.removeAll(keepingCapacity: true)
    for element in old { link(element) }
  }
}
