/// A place in one of an operation's lines, and what to see there.
package struct Evidence {
  /// The operation's number in the history.
  package var operation: Int
  package var place: LinePlace
  /// A few words for the caret; may be empty.
  package var note: String

  package init(_ operation: Int, _ place: LinePlace, _ note: String = "") {
    self.operation = operation
    self.place = place
    self.note = note
  }
}

/// One place where a history breaks a rule, before its lines have been fetched.
package struct Finding {
  package var summary: String
  package var evidence: [Evidence]
  /// The operations that it is about, where how they overlapped matters.
  package var intervals: [ExplainedInterval] = []
}
