import MKChecking
import MKPlatform

extension UniqueIDsHistory: ExplainedHistory {
  private static let rounding: String =
    "Every id is a number above 2^53 that a 64-bit float can hold, so the ids probably went "
    + "through a float and lost their low bits. Go's Reply and JavaScript do that. Send each id as a "
    + "string."

  package func judgement(by explainer: Explainer) -> Judgement {
    let findings: Findings<UniqueIDsAnomaly, UniqueIDsFinding> = UniqueIDsChecks(self).findings
    let duplicatedCount: Int = findings[.duplicated]?.ownCount ?? 0
    let isRounding: Bool = duplicatedCount > 0 && areAllIDsRounded()
    var judgement: Judgement = explainer.judge(
      findings, describe, bugs: isRounding ? [(Self.rounding, [.duplicated])] : [])
    let counts: OperationCounts = findings.summary.counts[0]
    judgement.figures = [
      ("attempted-count", String(counts.count)), ("acknowledged-count", String(counts.ok)),
      ("duplicated-count", String(duplicatedCount)),
    ]
    return judgement
  }

  private func describe(_ finding: UniqueIDsFinding) -> Example {
    switch finding {
    case .duplicate(let numbers, let nodes):
      let shown: [Int] = numbers.prefix(3).map { Int($0) }
      let times: String = numbers.count == 2 ? "twice" : "\(numbers.count) times"
      return Example(
        summary: "The id \(id(shown[0])) was returned \(times), by \(nodes.listed { "n\($0)" }).",
        evidence: shown.map {
          Evidence(
            $0, .reply(.member("id")), "returned \($0 == shown[0] ? "" : "again ")by \(node($0))")
        }, symptoms: symptoms(ofRepeating: shown))
    case .incomparable(let first, let second):
      return Example(
        summary: "The ids \(id(first)) and \(id(second)) cannot be compared.",
        evidence: [
          Evidence(first, .reply(.member("id")), "this one"),
          Evidence(second, .reply(.member("id")), "and this one"),
        ],
        symptoms: [id(first).hasPrefix("{") && id(second).hasPrefix("{") ? .malformed : .misplaced])
    }
  }

  /// How the operations that got one id relate to each other.
  private func symptoms(ofRepeating numbers: [Int]) -> Set<Symptom> {
    var symptoms: Set<Symptom> = []
    for (index, number) in numbers.enumerated().dropFirst() {
      guard let earlier: Int = numbers[..<index].last(where: { node($0) == node(number) }) else {
        symptoms.insert(.acrossNodes)
        if beginAlike(operations[numbers[0]].node, operations[number].node) {
          symptoms.insert(.sameSequence)
        }
        continue
      }
      symptoms.insert(.oneNode)
      symptoms.insert(operations[earlier].overlaps(operations[number]) ? .concurrent : .sequential)
      symptoms.insert(hasOtherID(between: earlier, and: number) ? .stale : .repeated)
    }
    return symptoms
  }

  /// The printable form of an operation's id.
  private func id(_ number: Int) -> String {
    PrintableText.of(id(of: operations[number]), byteCountMax: 40)
  }

  package func reconstructLine(_ location: LineLocation, of number: Int) -> String {
    location.direction == .request ? "generate" : "generate_ok with id \(id(number))"
  }
}
