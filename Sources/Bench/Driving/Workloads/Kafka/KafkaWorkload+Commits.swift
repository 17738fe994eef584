import Explaining
import Checking
import Cluster
import FastJSON
import Platform

/// A committed offset that `list_committed_offsets` does not return.
struct WrongCommit {
  let key: Int
  let committed: Int64
  /// The offset in the reply; `nil` if the reply lacks the key.
  let listed: Int?

  var kind: ProtocolViolationKind { listed == nil ? .forgottenCommit : .lowerCommit }
}

extension KafkaWorkload {
  /// Compares the committed offsets in a reply with those that a client committed last.
  mutating func checkCommits(of slot: Int, _ offsets: RawSpan) -> [ProtocolViolationKind] {
    guard let document: JSONDocument = try? JSONDocument(offsets) else { return [] }
    var listed: [Int: Int] = [:]
    for (name, offset) in (try? document.root.map { ($0, try? $1.integer()) }) ?? [] {
      if let key: Int = canonicalNumber(Array(name.utf8).bytes) { listed[key] = offset }
    }
    // A client's position is the offset after the one that it committed.
    let wrong: [WrongCommit] = clients[slot].committed
      .map { WrongCommit(key: $0.key, committed: $0.offset - 1, listed: listed[$0.key]) }
      .filter { commit in commit.listed.map { $0 < commit.committed } ?? true }
    wrongCommits = ProtocolViolationKind.ofCommits.compactMap { kind in
      wrong.first { $0.kind == kind }
    }
    clients[slot].committed.removeAll()
    return wrongCommits.map(\.kind)
  }

  /// Names the key, the offset and the client of a wrong commit, and quotes its request.
  func detail(of violation: ProtocolViolationKind, requests: any RecordedLines) -> String {
    guard let wrong: WrongCommit = wrongCommits.first(where: { $0.kind == violation }) else {
      return ""
    }
    let poll: KafkaOperation? = history.operations.last { operation in
      operation.kind == .poll && operation.outcome == .ok
        && highestOffset(of: KeyNumber(wrong.key), in: operation) == wrong.committed
    }
    var text: String = "key \"\(wrong.key)\" was committed at offset \(wrong.committed)"
    if let poll { text += " by c\(poll.client)" }
    text += wrong.listed.map { ", but the reply has \($0)" } ?? ", but the reply lacks it"
    guard let poll, let commit: Exchange = history.operations.exchanges(of: poll).last,
      let bytes: [UInt8] = requests.line(at: commit.request)
    else { return text }
    var line: ExplainedLine = ExplainedLine(
      time: poll.completed, client: poll.client, direction: .request, text: "")
    line.show(
      bytes,
      around: LineLocation.request(.member("offsets"), .member("\(wrong.key)")).find(in: bytes))
    return text + "; the commit was \(line.elisionBefore)\(line.text)\(line.elisionAfter)"
  }

  /// The offset that the client of a poll committed for a key; `nil` if it got no record of it.
  private func highestOffset(of key: KeyNumber, in poll: KafkaOperation) -> Int64? {
    var highest: Int64?
    for run in history.runs[poll.polled.range] where run.key == key {
      for step in 0..<run.count {
        highest = max(highest ?? 0, history.record(step, of: run).offset)
      }
    }
    return highest
  }
}

extension ProtocolViolationKind {
  static let forgottenCommit: ProtocolViolationKind = ProtocolViolationKind(
    "forgotten-commit", .isIgnored,
    "An offset was committed, but list_committed_offsets omits its key.",
    verdictOfMaelstrom: ofCommitsInMaelstrom)
  static let lowerCommit: ProtocolViolationKind = ProtocolViolationKind(
    "lower-commit", .isIgnored,
    "list_committed_offsets returns a lower offset than the last one that was committed.",
    verdictOfMaelstrom: ofCommitsInMaelstrom)
  static let ofCommits: [ProtocolViolationKind] = [forgottenCommit, lowerCommit]
  private static let ofCommitsInMaelstrom: String = "Maelstrom does not check committed offsets."
}
