import MKCluster
import MKPlatform

/// Why a node did not answer `init` or the workload's setup request.
package enum StartupError {
  /// The node wrote something else, which the text explains and quotes.
  case wrongReply(client: Int, String)
  case interrupted
  case closedOutput
  case exited(NodeProcess.Ending)
  /// The node was runnable, but did not get enough processor time.
  case starved(answeredCount: Int, nodeCount: Int)
  case timedOut(hasWritten: Bool)

  /// Explains the error, and quotes what the node wrote instead of a reply.
  package func text(
    node: String, program: String, request: String, seconds: UInt64, unterminatedLine: [UInt8],
    flood: ProtocolViolation?, stderrTail: [String]
  ) -> String {
    let timeout: String = "\(node) did not answer \(request) within \(seconds) s"
    var text: String =
      switch self {
      case .wrongReply(let client, let reply):
        "\(node) did not answer \(request) with a valid \(request)_ok to c\(client): \(reply)"
      case .interrupted: "\(node) had not answered \(request) when the bench was interrupted"
      case .closedOutput: "\(node) closed its stdout before it answered \(request)"
      case .exited(let ending): "\(node) ended before it answered \(request) (\(ending.text))"
      case .starved(let answeredCount, let nodeCount):
        "\(timeout), because the machine could not keep up: \(answeredCount) of "
          + "\(Quantity.counted(nodeCount, "node")) answered, on "
          + Quantity.counted(System.availableProcessorCount, "processor")
      case .timedOut(hasWritten: true): timeout
      case .timedOut(hasWritten: false):
        "\(timeout), and wrote nothing on stdout; most languages buffer output to a pipe, so flush "
          + "stdout after each line"
      }
    // A shell script works without a shebang line, so a node that has started gets no such hint.
    switch self {
    case .exited, .timedOut(hasWritten: false):
      if request == "init", let defect: String = ProgramError.shebangDefect(of: program) {
        text += "; \(defect)"
      }
    default: break
    }
    // Reading stops at a wrong reply, so the input after it is not an unterminated line.
    let isUnterminated: Bool =
      if case .wrongReply = self { false } else { !unterminatedLine.isEmpty }
    if isUnterminated {
      text +=
        "; it wrote \(unterminatedLine.count) bytes on stdout but no newline, which must end each "
        + "message:\n\(PrintableText.of(unterminatedLine, byteCountMax: 2000))"
    }
    if let flood { text += "; there were many messages, and few answers: \(flood.detail)" }
    if !stderrTail.isEmpty { text += "; its stderr:\n" + stderrTail.joined(separator: "\n") }
    return text
  }
}

extension NodeProcess.Ending {
  /// The exit status or the signal, as text.
  package var text: String {
    switch cause {
    case .exit(let status): "exit status \(status)"
    case .signal(let number): "signal \(number)"
    }
  }
}
