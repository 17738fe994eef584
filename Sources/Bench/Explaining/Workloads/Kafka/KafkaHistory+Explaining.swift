import MKChecking
import MKPlatform

extension KafkaHistory: ExplainedHistory {
  package func judgement(by explainer: Explainer) -> Judgement {
    let analysis: KafkaAnalysis = KafkaAnalysis(self, isCutShort: explainer.isCutShort)
    return explainer.judge(
      analysis.findings, KafkaExplainer(history: self, table: analysis.table).describe,
      bugs: analysis.bugs.map { ($0.cause, $0.anomalies) })
  }

  package func time(of location: LineLocation, in operation: KafkaOperation) -> Int64 {
    // A poll's own reply comes before the commit that follows it.
    if location.direction == .request {
      return location.exchange == 0 ? operation.invoked : operation.replied
    }
    return operation.kind == .poll && location.exchange == 0
      ? operation.replied : operation.completed
  }

  package func reconstructLine(_ location: LineLocation, of number: Int) -> String {
    let operation: KafkaOperation = operations[number]
    switch location {
    case .message: return "send of value \(operation.value) to \(name(ofKey: operation.key))"
    case .acknowledgedOffset: return "send_ok with offset \(operation.offset)"
    case .errorCode: return "error, in reply to the send"
    case .commitErrorCode: return "error, in reply to the commit"
    case _ where operation.kind == .assign:
      return "list_committed_offsets" + (location.direction == .reply ? "_ok" : "")
    case _ where location.exchange == 1: return "commit_offsets"
    default: break
    }
    guard case .member(let keyName) = location.steps.dropFirst().first,
      let key: KeyNumber = key(named: keyName, in: operation)
    else { return "poll_ok" }
    if location.direction == .request { return "poll of \(name(ofKey: key))" }
    guard case .element(let index) = location.steps.last else {
      return "poll_ok with a list for \(name(ofKey: key))"
    }
    let record: ObservedRecord = records(of: key, in: operation)[index]
    let value: String = inventedPayloads.text(of: record.value)
    return "poll_ok with [\(record.offset),\(value)] in \(name(ofKey: key))"
  }

  /// The name of a key: `key "5"`.
  func name(ofKey key: KeyNumber) -> String { "key \"\(PrintableText.of(keyNames[Int(key)]))\"" }
}

extension KafkaBug {
  fileprivate var cause: String {
    switch self {
    case .swappedPairs: "The pairs in msgs are [message, offset]; they must be [offset, message]."
    case .sharedLog:
      "Polls of a key return the records of other keys. Each key needs a log of its own."
    case .repliesCountFromZero:
      "Polls number the records of each reply from 0. Each record must keep its own offset."
    case .shiftedOffsets(let shift):
      "The offset in send_ok is always \(shift.magnitude) \(shift > 0 ? "higher" : "lower") than the "
        + "offset at which polls return the record."
        + (shift == 1 ? " If it is the length of the log, take it before the append." : "")
    case .lateStarts:
      "Polls start one record after the requested offset. The record at that offset belongs in the "
        + "reply too."
    case .failedCommits: "No commit_offsets succeeded. " + KafkaExplainer.failedCommitAdvice
    case .failedPollsOrCommits:
      "Possibly the handler of poll fails when it has records to return; or the handler of "
        + "commit_offsets fails. " + KafkaExplainer.failedCommitRule
    }
  }

  /// The anomalies that the bug produces; the first that occurred is the one to explain.
  fileprivate var anomalies: [KafkaAnomaly] {
    let ofOffsets: [KafkaAnomaly] = [
      .duplicate, .inconsistentOffsets, .intNonmonotonicPoll, .nonmonotonicPoll, .lostWrite,
      .intPollSkip, .pollSkip, .nonmonotonicSend, .unseen,
    ]
    return switch self {
    case .swappedPairs, .sharedLog: [.noWriter, .realtimeCycle] + ofOffsets
    case .repliesCountFromZero, .shiftedOffsets: ofOffsets
    case .lateStarts: [.lostWrite, .pollSkip, .unseen]
    case .failedCommits, .failedPollsOrCommits: [.unseen, .emptyList]
    }
  }
}
