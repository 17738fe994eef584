import MKChecking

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

extension Subject {
  /// Extracts the value at a location in a request; `nil` if that location holds no written value.
  init?(at location: LineLocation, in line: [UInt8]) {
    let keyPath: [JSONStep]?
    switch location.steps {
    case [.member("message")], [.member("element")]: keyPath = nil
    case [.member("msg")], [.member("value")], [.member("to")]: keyPath = [.member("key")]
    case let steps where steps.count == 3 && steps[0] == .member("txn"):
      keyPath = [steps[0], steps[1], .element(1)]
    default: return nil
    }
    guard let marked: Range<Int> = location.find(in: line) else { return nil }
    let key: Range<Int>? = keyPath.flatMap { JSONStep.find([.member("body")] + $0, in: line) }
    self.init(
      value: Array(line[marked]), key: key.map { Array(Self.unquoted(line[$0])) },
      isRecord: location.steps == [.member("msg")])
  }
}
