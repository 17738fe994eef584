/// The history of one workload, which can be judged and can describe its lines.
package protocol ExplainedHistory {
  associatedtype Detail: OperationDetail

  var operations: Operations<Detail> { get }

  /// The time at which a line of an operation was sent or received.
  func time(of place: LineLocation, in operation: Operation<Detail>) -> Int64

  /// Describes a line that was not recorded, from the history alone.
  func reconstructLine(_ place: LineLocation, in operation: Operation<Detail>) -> String

  /// The workload's name for a kind of operation.
  func name(of kind: Detail.Kind) -> String

  /// Judges the run as Maelstrom's checker does; see `Findings.judgement`.
  func judge(
    requests: (any RecordedLines)?, replies: (any RecordedLines)?, isCutShort: Bool
  ) -> Judgement
}

extension ExplainedHistory {
  package func name(of kind: Detail.Kind) -> String { kind.name }

  package func time(of place: LineLocation, in operation: Operation<Detail>) -> Int64 {
    place.direction == .request ? operation.invoked : operation.completed
  }
}
