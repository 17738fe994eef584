import Explaining
import Checking
import Cluster
import Driving
import FastJSON
import Platform

/// The smallest failing run that was found.
struct SmallRun {
  let trial: Trial
  let complaint: String
  /// The operation counts of the successively smaller runs, starting with the original.
  let counts: [Int]
  /// The number of failures, and the number of trials.
  let failures: (count: Int, of: Int)

  /// The minimum number of lines to omit; a shorter excess is shown in full.
  private static let leftOutCountMin = 4
  private static let shownCountMax = 12
  private static let arrow = "  ⇒  "

  /// Formats `1,248 operations → 96 → 11 → 4`; each count but the last is at most half of the one before.
  static func path(_ counts: [Int]) -> String {
    var shown: [Int] = []
    for (place, count) in counts.enumerated() {
      if place == counts.count - 1 || count <= (shown.last ?? .max) / 2 { shown.append(count) }
    }
    return shown.enumerated().map { place, count in
      place == 0 ? Quantity.counted(count, "operation") : Quantity.grouped(count)
    }.joined(separator: " → ")
  }

  /// The files that are written beside the result.
  static let replayName = "smallest-run.ndjson"
  static let requestsName = "smallest-requests.ndjson"

  /// The anomaly, with its first finding only.
  private var anomaly: Anomaly? {
    guard var anomaly = trial.judgement.check.anomaly(explaining: complaint) else { return nil }
    anomaly.explanations = Array(anomaly.explanations.prefix(1))
    return anomaly
  }

  /// The first protocol violation, which is either the complaint or a likely cause of it.
  private var fault: ProtocolViolation? {
    let faults = trial.result.faults.kept
    return faults.first { $0.kind.name == complaint } ?? faults.first
  }

  private var heading: String {
    "\(Self.path(counts)); fails in \(failures.count) of \(failures.of) runs"
  }

  /// A one-screen summary: the operations, the failure, and the commands that reproduce it.
  func text(columnCount: Int) -> String {
    let lines = operations.flatMap { line in
      // In a short list, a long operation takes two lines.
      line.count + 2 <= columnCount || operations.count > Self.shownCountMax / 2
        ? ["  " + line]
        : line.split(separator: Self.arrow).enumerated()
          .map { $0 == 0 ? "  \($1)" : "    \(Self.arrow.dropFirst())\($1)" }
    }.map { TerminalColumns.cut($0, to: columnCount) }
    let fault = fault.map { fault in
      Progress.text(fault, columnCount: columnCount).split(separator: "\n")
        .map { TerminalColumns.cut(String($0), to: columnCount) + "\n" }.joined()
    }
    return "The smallest run that fails like this: \(heading)\n\n"
      + lines.joined(separator: "\n") + "\n\n"
      + [fault, anomaly?.text(columnCount: columnCount)].compactMap(\.self).joined(separator: "\n")
      + commands.map { "\n" + $0 }.joined() + "\n"
      + (failures.count < failures.of
        ? "\nIt does not fail each time: play it more than once.\n" : "")
  }

  /// The summary as a section of the HTML report.
  var html: String {
    """
    <section><h2>The smallest run that fails like this</h2>
    <p>\(HTML.escape(heading))</p>
    <pre>\(HTML.escape(operations.joined(separator: "\n")))</pre>
    \(fault.map { "<pre>\(HTML.escape(Progress.text($0)))</pre>" } ?? "")
    \(anomaly?.html(faults: []) ?? "")
    <pre>\(HTML.escape(commands.joined(separator: "\n")))</pre></section>
    """
  }

  // MARK: Files

  /// The commands that reproduce the failure from the files.
  private var commands: [String] {
    let options = trial.options
    let arguments = options.programArguments.isEmpty ? [] : ["--"] + options.programArguments
    let replay =
      ["stress", "--replay", Self.replayName, "--bin", trial.result.program]
      + (options.isStrict ? ["--strict"] : []) + arguments
    let alone = [trial.result.program] + options.nodeArguments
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
    let asked = record.operations(until: trial.result.figures.endedAt)
    var lines = asked.enumerated().flatMap { number, operation in
      let isAlone = asked[..<number].allSatisfy { $0.completed <= operation.invoked }
      return run.events(before: number) + [
        (isAlone ? "" : "meanwhile  ")
          + text(Int(operation.client), Int(operation.node), operation.lines ?? Exchange())
      ]
    }
    lines += run.events(before: run.operations.count)
    // A node may stop answering during the final phase.
    if let last = trial.result.failures.unanswered,
      !asked.contains(where: { $0.lines?.request == last.lines.request })
    {
      lines.append(text(last.client, last.node, last.lines))
    }
    var held: [String] = []
    if case .these(let messages)? = trial.options.held {
      held = messages.map {
        "message \($0.number + 1) of \($0.way.source.name) to \($0.way.destination.name) arrives when "
          + "nothing else happens"
      }
    }
    guard lines.count >= Self.shownCountMax + Self.leftOutCountMin else { return lines + held }
    let half = Self.shownCountMax / 2
    return lines.prefix(half) + ["… \(lines.count - 2 * half) more …"] + lines.suffix(half)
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

extension Replay {
  /// Describes the faults and the pause before an operation.
  func events(before number: Int) -> [String] {
    let pause = operations.indices.contains(number) ? operations[number].pause : 0
    return (faultSteps[number] ?? []).map { fault, isBeginning in
      isBeginning
        ? "\(fault.kind.rawValue) of \(fault.targets.joined(separator: ", "))"
        : "end of \(fault.kind.rawValue)"
    }
      + (pause > 0 ? ["\(pause) ms pass"] : [])
  }
}
