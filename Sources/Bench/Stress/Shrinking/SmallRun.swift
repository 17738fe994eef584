import MKChecking
import MKCluster
import MKDriving
import MKExplaining
import MKPlatform

/// The smallest failing run that was found.
struct SmallRun {
  let trial: Trial
  let violationName: String
  /// The operation counts of the successively smaller runs, starting with the original.
  let counts: [Int]
  /// How often its replay failed.
  let failures: Shrinker.Failures
  /// The delays, faults and concurrency in a sentence, if a hunt found the run.
  var schedule: String?

  /// The minimum number of lines to omit; a shorter excess is shown in full.
  private static let omittedCountMin = 4
  private static let shownCountMax = 12
  /// Up to this many held messages are listed with their operations.
  private static let heldCountMax: Int = 4
  private static let arrow = "  ⇒  "

  /// Formats `1,248 operations → 96 → 11 → 4`; each count but the last is at most half of the one before.
  static func path(_ counts: [Int]) -> String {
    var shown: [Int] = []
    for (index, count) in counts.enumerated() {
      if index == counts.count - 1 || count <= (shown.last ?? .max) / 2 { shown.append(count) }
    }
    return shown.enumerated().map { index, count in
      index == 0 ? Quantity.counted(count, "operation") : Quantity.grouped(count)
    }.joined(separator: " → ")
  }

  /// The files that are written beside the result.
  static let replayName = "smallest-run.ndjson"
  static let requestsName = "smallest-requests.ndjson"

  /// The anomaly, with its first finding only.
  var anomaly: Anomaly? {
    guard var anomaly = trial.judgement.check.anomaly(explaining: violationName) else { return nil }
    anomaly.explanations = Array(anomaly.explanations.prefix(1))
    // Maelstrom does not tolerate an anomaly if its checker fails at one that follows from it.
    for followOn in trial.judgement.check.anomalies where anomaly.consequence == .tolerated {
      if case .unknown(_, endsAnalysis: true) = followOn.consequence,
        followOn.origins.contains(where: { $0.kind.rawValue == anomaly.kind.rawValue })
      {
        anomaly.consequence = followOn.consequence
      }
    }
    // A hunt may name the cause of Maelstrom's verdict, which Maelstrom does not check itself.
    if schedule != nil, trial.judgement.outcome.verdictOfMaelstrom == .invalid {
      anomaly.consequence = .invalid
    }
    return anomaly
  }

  /// The first protocol violation, which is either the violation or a likely cause of it.
  var protocolViolation: ProtocolViolation? {
    let violations = trial.result.violations.examples
    return violations.first { $0.kind.name == violationName } ?? violations.first
  }

  private var title: String {
    if schedule == nil { return "The smallest run that fails like this" }
    return counts.count > 1 || counts == [0] ? "The smallest run" : "The trial"
  }

  private var heading: String {
    Self.path(counts)
      + (failures.of == 0 ? "" : "; fails in \(failures.count) of \(failures.of) runs")
  }

  /// A one-screen summary: the operations, the failure, any notes, and the commands that reproduce it.
  func text(columnCount: Int, notes: [String] = []) -> String {
    let lines = operations.flatMap { line in
      // In a short list, a long operation takes two lines.
      line.count + 2 <= columnCount || operations.count > Self.shownCountMax / 2
        ? ["  " + line]
        : line.split(separator: Self.arrow).enumerated()
          .map { $0 == 0 ? "  \($1)" : "    \(Self.arrow.dropFirst())\($1)" }
    }.map { TerminalColumns.truncated($0, to: columnCount) }
    let violation = protocolViolation.map { violation in
      violation.text(columnCount: columnCount).split(separator: "\n")
        .map { TerminalColumns.truncated(String($0), to: columnCount) + "\n" }.joined()
    }
    let title: String = TerminalColumns.wrapped(
      "\(title): \(heading)", head: "", indent: 0, columnCount: columnCount)
    let schedule: String? = schedule.map {
      TerminalColumns.wrapped($0, head: "Schedule: ", indent: 10, columnCount: columnCount) + "\n\n"
    }
    return (schedule ?? "") + title + "\n\n"
      + lines.joined(separator: "\n") + "\n\n"
      + ([violation, anomaly?.text(columnCount: columnCount)].compactMap(\.self) + notes)
      .joined(separator: "\n")
      + commands.map { "\n" + $0 }.joined() + "\n"
      + (caveat.map { "\n\($0)\n" } ?? "")
  }

  /// Why the replay may pass.
  private var caveat: String? {
    if failures.count == 0 {
      return "The replay only approximates the trial's timing, so it may pass."
    }
    return failures.count < failures.of
      ? "It does not fail every time, so replay it several times." : nil
  }

  /// The summary as a section of the HTML report.
  var html: String {
    """
    <section><h2>\(title)</h2>
    \(schedule.map { "<p>Schedule: \(HTML.escape($0))</p>" } ?? "")
    <p>\(HTML.escape(heading))</p>
    <pre>\(HTML.escape(operations.joined(separator: "\n")))</pre>
    \(protocolViolation.map { "<pre>\(HTML.escape($0.text()))</pre>" } ?? "")
    \(anomaly?.html(faults: []) ?? "")
    <pre>\(HTML.escape(commands.joined(separator: "\n")))</pre>
    \(caveat.map { "<p>\(HTML.escape($0))</p>" } ?? "")</section>
    """
  }

  // MARK: Files

  /// The commands that reproduce the failure from the files.
  var commands: [String] {
    let options = trial.options
    let arguments = options.programArguments.isEmpty ? [] : ["--"] + options.programArguments
    // The seed decides which old states these services serve.
    let isRandom: Bool =
      trial.uses(.lastWriteWins) || options.staleness == .maelstrom && trial.uses(.sequential)
    let seed: [String] = isRandom ? ["--seed", String(trial.result.seed)] : []
    // Only `--strict` makes a replay fail for `empty-list`.
    let isStrict: Bool = options.isStrict || trial.ruling == .passed
    let replay =
      ["stress", "--replay", Self.replayName, "--bin", trial.result.program]
      + (isStrict ? ["--strict"] : []) + seed + arguments
    // A shell looks for a name without a slash only in its PATH.
    let path: String = (trial.result.program.contains("/") ? "" : "./") + trial.result.program
    let alone = [path] + options.nodeArguments
    func text(_ words: [String]) -> String { words.map(ShellWord.quoted).joined(separator: " ") }
    return [text(replay)] + (isOfOneNode ? ["\(text(alone)) < \(Self.requestsName)"] : [])
  }

  /// Whether the run has one node that uses no services, so that it can be reproduced without the bench.
  private var isOfOneNode: Bool {
    trial.options.nodeCount == 1 && trial.result.network.servers.sent == 0
  }

  /// Writes the replay file, and the raw requests if the node can run alone.
  func writeFiles() throws {
    try OutputFile.write(trial.options.replayFile, to: Self.replayName)
    guard isOfOneNode else { return }
    var lines: [UInt8] = []
    while let line = trial.record.requests.line(at: Int64(lines.count)), !line.isEmpty {
      lines += line + [UInt8(ascii: "\n")]
    }
    try OutputFile.write(String(decoding: lines, as: UTF8.self), to: Self.requestsName)
  }

  /// The operations in order, each with its reply; the middle of a long list is omitted.
  private var operations: [String] {
    let record = trial.record
    let run = trial.options.replay ?? Replay()
    let recorded = record.operations(until: trial.result.figures.endedAt)
    let heldCount: Int = run.holds.count
    var lines = recorded.enumerated().flatMap { number, operation in
      let isAlone = recorded[..<number].allSatisfy { $0.completed <= operation.invoked }
      let isListed: Bool = heldCount <= Self.heldCountMax && number < run.operations.count
      let held: [String] = isListed ? run.operations[number].held.map { "  " + $0.text } : []
      return run.events(before: number) + [
        (isAlone ? "" : "meanwhile  ")
          + text(Int(operation.client), Int(operation.node), operation.lines ?? Exchange())
      ] + held
    }
    lines += run.events(before: run.operations.count)
    // A node may stop answering during the final phase.
    if let last = trial.result.failures.unanswered,
      !recorded.contains(where: { $0.lines?.request == last.lines.request })
    {
      lines.append(text(last.client, last.node, last.lines))
    }
    if recorded.isEmpty { lines.append("no request after init") }
    var held: [String] = heldCount > Self.heldCountMax ? ["\(heldCount) messages are held"] : []
    if case .numbered(let messages)? = trial.options.held {
      held += messages.filter { $0.delayMilliseconds == nil }.map {
        "message \($0.index + 1) from \($0.link.source.name) to \($0.link.destination.name) is "
          + "held until the cluster is idle"
      }
    }
    guard lines.count >= Self.shownCountMax + Self.omittedCountMin else { return lines + held }
    let half = Self.shownCountMax / 2
    return lines.prefix(half) + ["… \(lines.count - 2 * half) more lines …"] + lines.suffix(half)
      + held
  }

  /// Formats a client's request and its reply.
  private func text(_ client: Int, _ node: Int, _ lines: Exchange) -> String {
    "c\(client)\(trial.options.nodeCount == 1 ? "" : " → n\(node)")  "
      + "\(Self.short(trial.record.requests.line(at: lines.request)))\(Self.arrow)"
      + Self.short(trial.record.replies.line(at: lines.reply))
  }

  /// A message without its envelope and IDs: `send "key":"0","msg":1`.
  private static func short(_ line: [UInt8]?) -> String {
    guard let line, let body = ObjectMember.value("body", of: line.bytes) else { return "no reply" }
    var type = ""
    var members: [String] = []
    for (name, value) in ObjectMember.all(of: body.bytes) {
      let text = PrintableText.of(value)
      switch name {
      case "type": type = String(text.dropFirst().dropLast())
      case "msg_id", "in_reply_to": break
      default: members.append("\"\(PrintableText.of(name))\":\(text)")
      }
    }
    return ([type] + (members.isEmpty ? [] : [members.joined(separator: ",")]))
      .joined(separator: " ")
  }
}
