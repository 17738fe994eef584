import MKPlatform

/// A fixed-size array of times that tracks the index of the earliest.
///
/// It is a tournament tree: the times are the leaves, and each inner node stores the winner of its two
/// children. An update costs one comparison for each level.
struct EarliestTable {
  private let leafCount: Int
  /// The index of the winning leaf for each inner node; the root is at index 1.
  private var winners: [Int]
  private var times: [Instant]

  /// Creates a table in which every time is `distantFuture`.
  ///
  /// - Precondition: `count` is positive.
  init(count: Int) {
    precondition(count > 0)
    var leafCount = 1
    while leafCount < count { leafCount *= 2 }
    self.leafCount = leafCount
    times = Array(repeating: .distantFuture, count: leafCount)
    // All times are equal at first, so the leftmost leaf of each subtree wins.
    winners = Array(repeating: 0, count: leafCount)
    for inner in stride(from: leafCount - 1, to: 0, by: -1) {
      winners[inner] = 2 * inner < leafCount ? winners[2 * inner] : 2 * inner - leafCount
    }
  }

  /// The index of the earliest time; the lowest index wins a tie.
  var earliest: Int { leafCount == 1 ? 0 : winners[1] }

  var earliestTime: Instant { times[earliest] }

  subscript(index: Int) -> Instant {
    get { times[index] }
    set {
      guard times[index] != newValue else { return }
      times[index] = newValue
      var inner = (index + leafCount) / 2
      while inner > 0 {
        let left = winner(at: 2 * inner)
        let right = winner(at: 2 * inner + 1)
        winners[inner] = times[right] < times[left] ? right : left
        inner /= 2
      }
    }
  }

  private func winner(at node: Int) -> Int { node < leafCount ? winners[node] : node - leafCount }
}
