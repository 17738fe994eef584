/// The other writes that could have produced the value that an operation observed.
package struct RegisterWrites {
  /// Whether a write of any value to the operation's key had been acknowledged when it began.
  package private(set) var isKeyWritten: Bool = false
  /// Whether the value was written to this key without being refused, and whether to another key.
  package private(set) var isOnKey: Bool = false
  package private(set) var isOnOtherKey: Bool = false
  /// When a write of the value to this key was last refused.
  package private(set) var lastRefused: Int64?

  /// Searches a history for the writes that had begun when an operation ended.
  ///
  /// - Complexity: O(operations).
  package init(seenBy number: Int, in history: RegisterHistory) {
    let observer: RegisterOperation = history.operations[number]
    for (other, write) in history.operations.enumerated()
    where write.kind != .read && write.invoked <= observer.completed && other != number {
      if write.key == observer.key, write.outcome == .ok, write.completed < observer.invoked {
        isKeyWritten = true
      }
      guard write.newValue == observer.detail.first else { continue }
      if write.key != observer.key {
        isOnOtherKey = true
      } else if write.outcome != .fail {
        isOnKey = true
      } else {
        lastRefused = write.completed
      }
    }
  }
}
