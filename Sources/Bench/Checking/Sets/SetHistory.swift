// The storage of the history of a grow-only set workload (broadcast, g-set):
//
//     operations   48 bytes each   the common fields; an add's element, a read's changes
//     changes       8 bytes each   how a read differs from the previous read of the same node
//     irregular    20 bytes each   reads that listed an element twice, or one that had not been added
//
// A read lists the whole set, so the total size of a run's lists is quadratic in its length. But a node's
// reply mostly repeats its previous one. The history stores only the elements that appeared or vanished, as
// ranges of consecutive elements. In a system that converges, each element appears once on each node,
// however often it is read. So memory grows with operations and nodes, not with the size of the replies.

/// The history of a set run, which the load generator records and the checker reads.
package struct SetHistory {
  /// A read whose list has a duplicate or an element that had not been added.
  struct IrregularRead: Sendable {
    let operation: UInt32
    /// The indices in the list of the first duplicate, and of the first element that had not been added.
    let repeated: UInt32?
    let invented: UInt32?
  }

  package let names: SetWireNames
  package private(set) var operations = Operations<SetDetail>()
  package private(set) var changes = Chunks<SetChange>()
  private(set) var irregular = Chunks<IrregularRead>()
  /// The number of elements that have been created.
  package private(set) var createdCount: UInt32 = 0
  /// How many adds have ended; fewer than `createdCount` if a replay skips element numbers.
  package private(set) var addCount: Int = 0
  /// Whether an element has ever vanished from a node's lists.
  private(set) var hasLosses = false

  /// What the latest read of each node listed.
  private var latestLists: [ElementSet] = []
  /// The list of the read that is appended next.
  private var pending = ElementSet()
  private var hasPending = false
  /// The irregular entries of that list; see `IrregularRead`.
  private var repeated: UInt32?
  private var invented: UInt32?

  package init(_ names: SetWireNames) {
    self.names = names
  }

  package var count: Int { operations.count }

  /// Creates the element for an add that is being invoked.
  package mutating func makeElement() -> SetElement {
    createdCount += 1
    pending.reserve(createdCount)
    return createdCount - 1
  }

  // MARK: Operations, in the order in which they complete or time out

  package mutating func appendAdd(_ ended: EndedOperation, element: SetElement) {
    addCount += 1
    operations.append(ended, .add, SetDetail(first: element, changeCount: 0, createdCount: 0))
  }

  /// Records the list of the read that is appended next.
  ///
  /// - Parameter list: the values in any order; a negative value represents anything that is not a 64-bit
  ///   integer.
  package mutating func recordList(_ list: [Int64]) {
    if hasPending { pending = ElementSet() }
    pending.reserve(createdCount)
    hasPending = true
    repeated = nil
    invented = nil
    let limit = Int64(createdCount)
    for index in list.indices {
      let value = list[index]
      if value < 0 || value >= limit {
        invented = invented ?? UInt32(index)
      } else if pending.insert(SetElement(value)) {
        repeated = repeated ?? UInt32(index)
      }
    }
  }

  /// Appends a read; if it was ok, its result is the list that was recorded last.
  ///
  /// - Complexity: O(changes + elements / 64).
  package mutating func appendRead(_ ended: EndedOperation) {
    guard ended.outcome == .ok else {
      return operations.append(
        ended, .read, SetDetail(first: 0, changeCount: 0, createdCount: 0))
    }
    if !hasPending { recordList([]) }
    hasPending = false
    if repeated != nil || invented != nil {
      irregular.append(
        IrregularRead(operation: UInt32(count), repeated: repeated, invented: invented))
    }
    let firstChange = changes.count
    let node = Int(ended.node)
    while latestLists.count <= node { latestLists.append(ElementSet()) }
    // Both sets are moved out of `self`, because the closure mutates it.
    var (latest, new) = (ElementSet(), ElementSet())
    swap(&latest, &latestLists[node])
    swap(&new, &pending)
    latest.replace(with: &new) { elements, hasVanished in
      changes.append(SetChange(elements, hasVanished: hasVanished))
      if hasVanished { hasLosses = true }
    }
    swap(&latest, &latestLists[node])
    swap(&new, &pending)
    operations.append(
      ended, .read,
      SetDetail(
        first: UInt32(firstChange), changeCount: UInt32(changes.count - firstChange),
        createdCount: createdCount))
  }

  // MARK: Reading back

  /// The indices of the ok reads, by node, in the order of their replies.
  func readsByNode() -> [[UInt32]] {
    var reads: [[UInt32]] = Array(repeating: [], count: latestLists.count)
    for (number, operation) in operations.enumerated()
    where operation.kind == .read && operation.outcome == .ok {
      reads[Int(operation.node)].append(UInt32(number))
    }
    return reads
  }

  func latestList(ofNode node: Int) -> ElementSet { latestLists[node] }

  /// Reconstructs the list of a read, for an explanation.
  ///
  /// - Complexity: O(operations + changes) up to that read.
  package func list(ofRead number: Int) -> ElementSet {
    var list = ElementSet()
    let node = operations[number].node
    for operation in operations[...number]
    where operation.kind == .read && operation.outcome == .ok && operation.node == node {
      for index in operation.changes() { list.apply(changes[index]) }
    }
    return list
  }

  /// The differences between a read's list and the previous list of the same node.
  package func changes(of read: Operation<SetDetail>) -> [SetChange] {
    read.changes().map { changes[$0] }
  }

  /// The operation that added an element, if the history has it.
  ///
  /// - Complexity: O(operations).
  package func add(of element: SetElement) -> Int? {
    operations.lastIndex { $0.kind == .add && $0.element() == element }
  }
}
