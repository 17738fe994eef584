import Explaining
import Checking
import Cluster
import Driving
import Platform

/// A one-screen summary of a run.
struct TerminalSummary {
  let judgement: RunJudgement
  /// How wide a line may be.
  var columnCount = TerminalColumns.usual

  private var result: RunResult { judgement.result }

  var text: String {
    var sections = [heading + "\n", table + "\n", facts]
    if !judgement.conditions.isEmpty { sections.append(conditions) }
    sections.append("\n" + verdict)
    return sections.joined(separator: "\n")
  }

  private var heading: String {
    let options = result.options
    let nodes = options.nodeCount == 1 ? "" : "\(Quantity.grouped(options.nodeCount)) nodes, "
    let facts =
      "\(nodes)\(Quantity.counted(options.clientCount, "client")), \(result.loadText), "
      + "\(Quantity.fixed(result.figures.seconds, digits: 1)) s, seed \(result.seed)"
      + (result.isInterrupted ? ", interrupted" : "")
    let head = TerminalColumns.cut(PrintableText.of(result.programName), to: 30) + "   "
    return wrapped(facts, head: head, indent: head.count)
  }

  private func wrapped(_ text: String, head: String, indent: Int) -> String {
    TerminalColumns.wrapped(text, head: head, indent: indent, columnCount: columnCount)
  }

  // MARK: Operations

  /// The table of operations.
  ///
  /// If it is too wide, the gaps shrink, then counts are abbreviated, then upper quantiles are dropped.
  private var table: String {
    for (count, gap) in [(Quantity.grouped, 2), (Quantity.grouped, 1), (Quantity.compact, 2)] {
      let lines = Self.lines(of: rows(count), gap: gap)
      if lines[0].count <= columnCount { return lines.joined(separator: "\n") }
    }
    var rows = rows(Quantity.compact)
    while Self.lines(of: rows, gap: 1)[0].count > columnCount, rows[0].count > 6 {
      for row in rows.indices { rows[row].remove(at: rows[row].count - 2) }
    }
    return Self.lines(of: rows, gap: 1).joined(separator: "\n")
  }

  private func rows(_ number: (Int) -> String) -> [[String]] {
    [["", "count", "ops/s", "errors", "p50", "p90", "p99", "p99.9", "max"]]
      + result.figures.rows(number)
  }

  /// Aligns rows: the first column to the left, all others to the right.
  static func lines(of rows: [[String]], gap: Int) -> [String] {
    let widths = rows[0].indices.map { column in rows.map { $0[column].count }.max() ?? 0 }
    return rows.map { row in
      var line = row[0].rightPadded(to: widths[0])
      for (cell, width) in zip(row, widths).dropFirst() {
        line += cell.leftPadded(to: width + gap)
      }
      return line
    }
  }

  // MARK: Facts

  /// For larger clusters, only the JSON has each node's usage.
  private static let nodeCountTold = 8

  private var facts: String {
    let facts: [(head: String, text: String?)] = [
      ("rate", result.rateText.map { "\($0); \(result.latencyOriginText)" }),
      ("bytes", bytes), ("messages", messages), ("failed", judgement.failuresText),
      ("servers", servers), ("faults", InjectedFaultCounts.text(result.injectedFaults)),
      (nodes, usage), ("each", usageOfEach), ("busy", busy), ("final phase", finalPhase),
      ("checked", checked), ("read twice", readTwice),
      ("available", Quantity.share(result.figures.availability)),
      ("figures", figuresOfMaelstrom), ("allowed", allowed),
    ]
    return facts.compactMap { head, text in text.map { wrapped($0, head: head, indent: 13) } }
      .joined(separator: "\n")
  }

  private var isCluster: Bool { result.options.nodeCount > 1 }

  private var nodes: String { isCluster ? "nodes" : "node" }

  private var bytes: String {
    let (sent, received) = (result.figures.requestByteCount, result.figures.replyByteCount)
    return "\(Quantity.size(sent)) to the \(nodes), "
      + "\(Quantity.size(received)) from \(isCluster ? "them" : "it"), "
      + "\((sent + received) / max(result.figures.operationCount, 1)) an operation"
  }

  private var messages: String {
    // Without this count, the latencies of an open loop would look better than they are.
    let neverBegunCount = result.options.pacing == .even ? result.figures.neverBegunCount : 0
    return "\(Quantity.fixed(result.figures.messagesPerOperation, digits: 2)) an operation, "
      + "\(Quantity.grouped(result.figures.timeoutCount)) timeouts"
      + (neverBegunCount == 0 ? "" : ", \(Quantity.grouped(neverBegunCount)) due and never begun")
  }

  private var servers: String? {
    let counts = result.network.servers
    guard counts.sent > 0 || isCluster else { return nil }
    let share = Quantity.fixed(judgement.perOperation(counts) ?? 0, digits: 3)
    return "\(Quantity.grouped(counts.sent)) messages of nodes and services, \(share) an operation"
      + (counts.linkFaultsText.map { "; \($0)" } ?? "")
  }

  private var usage: String {
    let memory = result.usage.peakMemoryByteCount.map { "\(Quantity.size($0)) of memory at most" }
    let time = result.figures.nodeTimeText ?? "unknown time"
    return "\(Quantity.fixed(result.usage.userSeconds, digits: 2)) s user and "
      + "\(Quantity.fixed(result.usage.systemSeconds, digits: 2)) s system, "
      + "\(time) an operation, \(memory ?? "memory unknown")"
  }

  private var usageOfEach: String? {
    guard isCluster, result.nodes.count <= Self.nodeCountTold else { return nil }
    return result.nodes.map { node in
      let usage = node.ending.usage
      let seconds = Quantity.fixed(usage.userSeconds + usage.systemSeconds, digits: 2)
      let memory = usage.peakMemoryByteCount.map(Quantity.size) ?? "memory unknown"
      let starts = node.startCount == 1 ? "" : " in \(node.startCount) lives"
      return "\(node.name) \(seconds) s, \(memory)\(starts)"
    }.joined(separator: "; ")
  }

  private var busy: String {
    func percent(_ share: Double) -> String { "\(Quantity.whole((share * 100).rounded())) %" }
    guard result.figures.operationCount > 0 else { return "there was no load" }
    return "\(nodes) \(result.figures.nodeBusyShare.map(percent) ?? "unknown") and bench "
      + "\(percent(result.figures.benchBusyShare)) of a core during the load\(bound)"
  }

  /// The bottleneck of a closed loop: whichever of the two threads is always busy.
  private var bound: String {
    let figures = result.figures
    guard result.options.ratePerSecond == nil else { return "" }
    guard let nodeBusyShare = figures.nodeBusyShare else { return "" }
    if max(nodeBusyShare, figures.benchBusyShare) < 0.8 {
      return ": neither had a core to itself"
    }
    return ": bound by the \(nodeBusyShare > figures.benchBusyShare ? "node" : "bench")"
  }

  private var finalPhase: String {
    let final = result.final
    guard final.readerCount > 0, let subject = result.workload.finalSubject else { return "none" }
    let everyone = final.finishedReaderCount == final.readerCount
    return (everyone ? "" : "\(final.finishedReaderCount) of ")
      + "\(Quantity.counted(final.readerCount, "client")) read \(subject.text(count: final.subjectCount)) "
      + "in \(Quantity.fixed(final.seconds, digits: 2)) s"
  }

  private var checked: String {
    "\(Quantity.grouped(judgement.operationCount)) operations in "
      + "\(Quantity.fixed(judgement.analysisSeconds, digits: 2)) s; with load and final phase "
      + "\(Quantity.grouped(Quantity.whole(judgement.checkedRate))) checked operations a second"
  }

  private var readTwice: String {
    "\(Quantity.grouped(result.secondReading.comparedCount)) replies, by Foundation's JSON: "
      + (judgement.disagreement == nil ? "no difference" : "a difference")
  }

  /// The figures that Maelstrom reports for the workload, under Maelstrom's names.
  private var figuresOfMaelstrom: String? {
    let texts = judgement.check.figures.map { "\($0.name) \($0.value)" }
    return texts.isEmpty ? nil : texts.joined(separator: ", ")
  }

  private var allowed: String? {
    let texts = judgement.check.allowed.map { "\($0.kind.rawValue) \(Quantity.grouped($0.count))" }
    return texts.isEmpty ? nil : "\(texts.joined(separator: ", ")) by the consistency model"
  }

  private var conditions: String {
    judgement.conditions.map { condition in
      let text = "\(PrintableText.of(condition.assertion.text)): \(condition.finding)"
      return wrapped(text, head: "assert", indent: 13)
    }.joined(separator: "\n")
  }

  private var verdict: String {
    var lines = [judgement.headline]
    // The overload was also reported first, but after a failure that line has scrolled away.
    let sentences: [String?] =
      [judgement.isSuccess ? nil : judgement.overload] + judgement.warnings + judgement.reasons
      + [judgement.remark]
    lines += sentences.compactMap(\.self).map { wrapped($0, head: "", indent: 2) }
    if let failure = judgement.benchFailure {
      lines.append(wrapped("The bench itself failed: \(failure)", head: "", indent: 2))
    }
    return lines.joined(separator: "\n")
  }
}
