import MKChecking

/// One line of an explanation: a message, its time and the part to highlight.
package struct ExplainedLine: Equatable, Sendable {
  package enum Direction: String, Sendable {
    case request, reply
  }

  /// The sender and receiver of a message between nodes, or between a node and a service.
  package struct Route: Equatable, Sendable {
    package var source: String
    package var destination: String
    /// When it arrived or was lost, in nanoseconds from the start of the run.
    package var end: Int64
    package var isLost: Bool

    package init(source: String, destination: String, end: Int64, isLost: Bool) {
      self.source = source
      self.destination = destination
      self.end = end
      self.isLost = isLost
    }
  }

  /// Nanoseconds from the start of the run.
  package var time: Int64
  /// The client's incarnation; see `Operation.client`.
  package var client: UInt32
  package var direction: Direction
  /// The line, or an excerpt around the mark.
  package var text: String
  /// The number of bytes omitted before and after `text`.
  package var omittedBefore: Int
  package var omittedAfter: Int
  /// The range of Unicode scalars in `text` to highlight, if any.
  package var mark: Range<Int>?
  /// A short annotation of the mark; may be empty.
  package var note: String
  /// The `type` of the message; empty if the line was not recorded.
  package var type = ""
  /// The index of the client's node.
  package var node = 0
  /// For a request, its marked value and its key, which identify the messages that forward it.
  package var subject: Subject?
  /// The route of a message between nodes, which has no client.
  package var route: Route?
  /// Shorter forms for a narrow terminal, the longest first: the body, and the body without ids.
  var bodies: [Excerpt] = []
  /// The node at the other end of a client's line, as the envelope names it.
  var peer: String?

  package init(
    time: Int64, client: UInt32, direction: Direction, text: String, omittedBefore: Int = 0,
    omittedAfter: Int = 0, mark: Range<Int>? = nil, note: String = ""
  ) {
    self.time = time
    self.client = client
    self.direction = direction
    self.text = text
    self.omittedBefore = omittedBefore
    self.omittedAfter = omittedAfter
    self.mark = mark
    self.note = note
  }
}

extension ExplainedLine {
  /// Creates a line for a message between nodes, or between a node and a service.
  package init(_ route: Route, time: Int64, note: String) {
    self.init(time: time, client: 0, direction: .request, text: "", note: note)
    self.route = route
  }

  /// The parties and direction: `c4 ->` or `c4 <-` for a client, `n1 -> n2` between nodes, and `n1 -x n2`
  /// for a lost message.
  package var parties: String {
    if let route { return "\(route.source) \(route.isLost ? "-x" : "->") \(route.destination)" }
    return "c\(client) \(direction == .request ? "->" : "<-")"
  }
}

/// A description of one finding that needs no knowledge of the checker.
package struct Explanation: Equatable, Sendable {
  /// What happened here, in one sentence.
  package var summary: String
  /// The lines that prove it, in time order.
  package var lines: [ExplainedLine]
  /// A few other messages exchanged by the same nodes during that time, in time order.
  package var surroundings: [ExplainedLine] = []
  /// The operations involved, if their overlap matters.
  package var intervals: [ExplainedInterval]
  /// What distinguishes the possible causes of this finding.
  package var symptoms: Set<Symptom> = []
  /// When and where the operations ran, in the order of the evidence.
  var periods: [NodePeriod] = []
  /// The cause, in a sentence, if this finding shows it.
  var cause: String?

  package init(
    summary: String, lines: [ExplainedLine], intervals: [ExplainedInterval] = []
  ) {
    self.summary = summary
    self.lines = lines
    self.intervals = intervals
  }
}
