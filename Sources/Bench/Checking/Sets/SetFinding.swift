package typealias SetFindings = Findings<SetAnomaly, SetFinding>

/// One occurrence of a set anomaly; operations are indices in the history.
package enum SetFinding {
  /// The last read that lacks an element began after the last one that listed it, if any did.
  case lost(Absence, lastPresent: Int?)
  /// A node's last read lacks an element that the last reads of other nodes, its `holders`, list.
  case notSpread(Absence, holders: [Int])
  /// A read lacked an element this long after it became known, and a later read listed it.
  case late(SetElement, known: Int, absent: Int, present: Int, milliseconds: Int64)
  /// A client's read lacks an element that its previous read listed.
  case vanished(SetElement, present: Int, absent: Int)
  /// The entry at an index of a read's list had not been added.
  case neverAdded(read: Int, index: Int)
  /// The entry at an index of a read's list repeats an earlier one.
  case listedTwice(read: Int, index: Int)
  /// No element is known to be present at the end.
  case nothingStable
}

/// An element that a read lacks, although an earlier operation had acknowledged or listed it.
package struct Absence {
  /// How far the element got, according to all reads of the run.
  package enum Reach {
    /// A node listed it, and later did not.
    case vanished
    /// The node that received the add does not list it.
    case notStored
    /// Another node lists it, and this one never did.
    case notReceived
    /// No node lists it, but the one that received the add was not read afterwards.
    case notStoredOrNotReceived
  }

  package let element: SetElement
  package let known: Int
  package let read: Int
  package let reach: Reach

  /// - Complexity: O(operations + changes).
  init(of element: SetElement, known: UInt32, in read: UInt32, _ history: SetHistory) {
    (self.element, self.known, self.read) = (element, Int(known), Int(read))
    let node: UInt16 = history.operations[Int(read)].node
    let since: Int64 = history.operations[Int(known)].completed
    let origin: UInt16? = history.add(of: element).map { history.operations[$0].node }
    var isOriginRead: Bool = false
    // For each node that ever listed the element, whether its last read does.
    var holds: [UInt16: Bool] = [:]
    for read in history.operations where read.kind == .read && read.outcome == .ok {
      if read.invoked > since, read.node == origin { isOriginRead = true }
      for change in history.changes[read.changes()] where change.elements.contains(element) {
        holds[read.node] = !change.hasVanished
      }
    }
    if holds.isEmpty {
      reach = origin == nil || origin == node || isOriginRead ? .notStored : .notStoredOrNotReceived
    } else if holds[node] != nil || !holds.values.contains(true) {
      reach = .vanished
    } else {
      reach = origin == node ? .notStored : .notReceived
    }
  }
}
