/// A location in the body of one of an operation's requests or replies.
package struct LineLocation: Equatable {
  let direction: ExplainedLine.Direction
  /// The path from the body; empty if no part of the line is marked.
  let steps: [JSONStep]
  /// Which of the operation's exchanges the line belongs to, counted from 0.
  var exchange = 0

  package static func request(_ steps: JSONStep...) -> LineLocation {
    LineLocation(direction: .request, steps: steps)
  }

  package static func reply(_ steps: JSONStep...) -> LineLocation {
    LineLocation(direction: .reply, steps: steps)
  }

  /// The range of this location in `line`, or `nil` if the path is empty or not found.
  package func find(in line: [UInt8]) -> Range<Int>? {
    steps.isEmpty ? nil : JSONStep.find([.member("body")] + steps, in: line)
  }
}
