/// The destination of a node's standard error.
package enum NodeStandardError: Equatable, Sendable {
  /// The last lines are shown if the node ends early or a request times out.
  case shownOnExit
  /// Every line is forwarded to the bench's standard error, prefixed with the node's name.
  case forwarded
  /// Every line goes to this file.
  case file(String)
}
