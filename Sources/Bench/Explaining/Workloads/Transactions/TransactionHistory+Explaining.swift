import FastJSON
import MKChecking
import MKPlatform

extension TransactionHistory: ExplainedHistory {
  package func judgement(by explainer: Explainer) -> Judgement {
    let analysis: TransactionAnalysis = TransactionAnalysis(self)
    let constant: String? = analysis.constantRead.map {
      "Every read returns \(inventedValues.text(of: $0)). A read must return the last value that was "
        + "written to its key, or null if there is none."
    }
    var judgement: Judgement = explainer.judge(
      analysis.findings, TransactionExplainer(history: self, analysis: analysis).describe,
      bugs: constant.map { [($0, [.invented])] } ?? []
    ) { consequence(of: $0, in: analysis) }
    judgement.allowed = judgement.anomalies.filter { $0.consequence == .none }
    judgement.anomalies.removeAll { $0.consequence == .none }
    return judgement
  }

  /// The effect of an anomaly on the verdict under this history's model.
  private func consequence(of kind: TransactionAnomaly, in analysis: TransactionAnalysis)
    -> AnomalyConsequence
  {
    switch kind {
    // Maelstrom's txn-rw-register treats as invalid what Elle leaves unknown.
    case .emptyGraph where style == .registers: .invalid
    // An empty graph makes the verdict unknown only if nothing else makes the run invalid.
    case .emptyGraph where analysis.findings.tallies.contains { model.forbids($0.kind) }: .none
    case .emptyGraph:
      .unknown(because: "No transaction depends on another: Elle then has nothing to judge.")
    case .severalWriters:
      .unknown(because: "A value was written twice: Elle then gives up.", endsAnalysis: true)
    case .invented where analysis.hasInventedElement:
      .unknown(
        because:
          "The longest read of a list has an element that no transaction appended: Elle then "
          + "gives up.", endsAnalysis: true)
    default: model.forbids(kind) ? .invalid : model.allows(kind) ? .none : .tolerated
    }
  }

  package func reconstructLine(_ location: LineLocation, of number: Int) -> String {
    let isRequest: Bool = location.direction == .request
    guard isRequest || operations[number].outcome == .ok else { return "error" }
    var emitter: JSONEmitter = JSONEmitter(capacity: 256)
    appendSteps(of: operations[number], isRequest: isRequest, to: &emitter)
    return "\(isRequest ? "txn" : "txn_ok") \(PrintableText.of(emitter.bytes.copy))"
  }
}
