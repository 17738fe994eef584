import MKChecking
import MKDriving
import MKExplaining
import MKNodeServices
import MKPlatform

/// The failed requests of one kind.
struct FailureReport: Sendable {
  /// The error code; `nil` for a timeout, for `other codes`, or if the code is not an integer.
  let code: Int64?
  /// What the code means, `other codes`, or `no reply`.
  let name: String
  /// The error's text as JSON, or `other texts`.
  let text: String?
  let count: Int
  /// The explanation of the first such request.
  let explanation: Explanation

  /// Whether a correct node may return this error, such as a failed precondition.
  var isOrdinary: Bool { StandardErrorCode(code)?.isOrdinary ?? false }

  /// `error 13 (crash)`, or `no reply`.
  var label: String {
    switch name {
    case Self.noReply: name
    case Self.otherCodes: "errors with \(name)"
    default: "error \(code.map { String($0) } ?? "without a code") (\(name))"
    }
  }

  /// `error 13 (crash): "no handler for send"`.
  var title: String { label + (text.map { ": \($0)" } ?? "") }

  static let noReply = "no reply"
  static let otherCodes: String = "other codes"
  static let otherTexts: String = "other texts"

  /// Formats the failure for a terminal: its name, its count, and the messages of the first occurrence.
  func text(columnCount: Int?) -> String {
    let sentence = explanation.summary.isEmpty ? "" : " \(explanation.summary)"
    let width = columnCount.map { min($0, 100) } ?? TerminalColumns.defaultWidth
    return TerminalColumns.wrapped(
      "\(title), \(Quantity.times(count)).\(sentence)", head: "", indent: 0, columnCount: width)
      + "\n"
      + explanation.lines.map { $0.text(columnCount: columnCount) }.joined()
  }
}

extension FailedRequests {
  /// Reports all kinds of failures: timeouts first, and then errors by descending frequency.
  ///
  /// - Parameters:
  ///   - timeoutCount: how many requests timed out.
  ///   - explainer: provides the messages between nodes during the first request that timed out.
  func reports(
    requests: any RecordedLines, replies: any RecordedLines, timeoutCount: Int,
    _ explainer: @autoclosure () -> MessageExplainer
  ) -> [FailureReport] {
    func line(_ request: Request, _ direction: ExplainedLine.Direction) -> [ExplainedLine] {
      let isRequest: Bool = direction == .request
      let bytes: [UInt8]? =
        isRequest ? requests.line(at: request.lines.request) : replies.line(at: request.lines.reply)
      let line: ExplainedLine = ExplainedLine(
        bytes, direction, time: isRequest ? request.begun : request.ended,
        client: UInt32(request.client), node: request.node, marking: isRequest ? nil : "text")
      return bytes == nil ? [] : [line]
    }
    let errors: [FailureReport] = self.errors.sorted { -$0.count }.map { kind in
      FailureReport(
        code: kind.failure.code, name: kind.name, text: kind.printableText, count: kind.count,
        explanation: Explanation(
          summary: "", lines: line(kind.first, .request) + line(kind.first, .reply)))
    }
    guard let unanswered else { return errors }
    let messages = explainer().messages(
      of: unanswered.node, from: unanswered.begun, until: unanswered.ended)
    let node: String = "n\(unanswered.node)"
    let activity: String =
      if !messages.isEmpty {
        "These messages of \(node) and its peers followed."
      } else if wasNodeSilent {
        "After it, \(node) sent nothing to other nodes or services before the timeout."
      } else {
        "From that time, the bench has no message on record between \(node) and other nodes or services."
      }
    let summary: String = "The first came from c\(unanswered.client). \(activity)"
    let report = FailureReport(
      code: nil, name: FailureReport.noReply, text: nil, count: max(timeoutCount, 1),
      explanation: Explanation(summary: summary, lines: line(unanswered, .request) + messages))
    return [report] + errors
  }
}

extension FailedRequests.Kind {
  fileprivate var name: String {
    if failure == .otherError { return FailureReport.otherCodes }
    return StandardErrorCode(failure.code)?.name ?? "unknown"
  }

  fileprivate var printableText: String? {
    guard let text else { return failure == .otherError ? nil : FailureReport.otherTexts }
    return text.isEmpty ? nil : PrintableText.of(text, byteCountMax: 400)
  }
}

extension ExplainedLine {
  /// Creates the line for a client's request or reply, with a member of its body marked.
  init(
    _ bytes: [UInt8]?, _ direction: Direction, time: Int64, client: UInt32, node: Int,
    note: String = "", marking member: String? = nil
  ) {
    self.init(time: time, client: client, direction: direction, text: "", note: note)
    self.node = node
    guard let bytes else { return }
    show(
      bytes, around: member.flatMap { JSONStep.find([.member("body"), .member($0)], in: bytes) })
  }
}
