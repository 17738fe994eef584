/// One finding in words, before its lines have been fetched.
struct Example {
  var summary: String
  var evidence: [Evidence] = []
  /// What distinguishes the possible causes of this finding.
  var symptoms: Set<Symptom> = []
  /// The cause, in a sentence, if this finding shows it.
  var cause: String?
  /// The operations involved, if their overlap matters.
  var intervals: [ExplainedInterval] = []
}

/// An annotated location in one of an operation's lines.
struct Evidence {
  /// The operation's index in the history.
  var operation: Int
  var location: LineLocation
  /// A few words for the caret; may be empty.
  var note: String

  init(_ operation: Int, _ location: LineLocation, _ note: String = "") {
    self.operation = operation
    self.location = location
    self.note = note
  }
}
