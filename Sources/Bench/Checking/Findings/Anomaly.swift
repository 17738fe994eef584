/// All findings of one kind.
package struct Anomaly: Sendable {
  package var kind: any AnomalyKind
  /// The effect on this run's verdict, which depends on the kind and on the run's options.
  package var consequence: AnomalyConsequence
  package var count: Int
  /// The first few, in the order in which they were found.
  package var explanations: [Explanation]
  /// The circumstances of the run, which decide the possible causes.
  package var circumstances = Circumstances.all
  /// The cause, if the history shows it.
  package var shownCause: String?

  /// The known cause, or the possible ones, in a sentence.
  package var cause: String {
    if let shownCause { return shownCause }
    let possible = kind.causes.filter { circumstances.isSuperset(of: $0.needs) }.map(\.text)
    let text = possible.joined(separator: "; or ")
    return text.prefix(1).uppercased() + text.dropFirst() + (text.hasSuffix(".") ? "" : ".")
  }

  package init(
    kind: any AnomalyKind, consequence: AnomalyConsequence? = nil, count: Int,
    explanations: [Explanation]
  ) {
    self.kind = kind
    self.consequence = consequence ?? kind.consequence
    self.count = count
    self.explanations = explanations
  }
}
