import Testing

@testable import MKChecking
@testable import MKExplaining

/// A small synthetic run, whose operations return the run so that a test can chain them.
protocol SyntheticRun {
  associatedtype History: ExplainedHistory

  var history: History { get }
  var lines: ExchangedLines { get }
}

extension SyntheticRun {
  func judge(isCutShort: Bool = false) -> Judgement {
    history.judge(requests: lines, replies: lines, isCutShort: isCutShort)
  }

  /// Expects exactly these counts of anomalies, apart from the hint `stale`, and this verdict.
  func expect(
    _ counts: [String: Int], _ verdict: Verdict? = nil,
    at location: SourceLocation = #_sourceLocation
  ) {
    let judgement = judge()
    #expect(judgement.counts.filter { $0.key != "stale" } == counts, sourceLocation: location)
    if let verdict { #expect(judgement.verdict == verdict, sourceLocation: location) }
  }

  /// The marked part of each line that explains the first anomaly of a kind.
  func marks(_ name: String) -> [String]? { judge().explanation(name)?.lines.map(\.marked) }
}

/// The requests and replies of a synthetic run; the position of a line is its index.
struct ExchangedLines: RecordedLines {
  private var lines: [String] = []
  private var messageNumber = 0
  private var now: Int64 = 0
  /// How long an operation takes, and how long it is to the next.
  private let pause: Int64

  init(pause: Int64 = 1) { self.pause = pause }

  /// An operation of a client, whose node is its number modulo 3; it follows the one before, unless a time is
  /// given.
  mutating func ended(
    _ client: UInt32, _ outcome: Outcome, _ request: String, _ reply: String?,
    time: ClosedRange<Int64>? = nil
  ) -> EndedOperation {
    now += 2 * pause
    let time = time ?? now - pause...now
    let node = UInt16(client % 3)
    return EndedOperation(
      client: client, node: node, outcome: outcome, invoked: time.lowerBound,
      completed: time.upperBound, lines: exchange(client, node, request, reply))
  }

  /// Puts a request and, if there is one, its reply on the wire; bodies without their braces.
  mutating func exchange(
    _ client: UInt32, _ node: UInt16, _ request: String, _ reply: String?
  ) -> Exchange {
    messageNumber += 1
    let request =
      #"{"id":\#(messageNumber),"src":"c\#(client)","dest":"n\#(node)","body":{\#(request),"#
      + #""msg_id":\#(messageNumber)}}"#
    let reply = reply.map {
      #"{"src":"n\#(node)","dest":"c\#(client)","body":{\#($0),"in_reply_to":\#(messageNumber)}}"#
    }
    let position = Int64(lines.count)
    lines += [request, reply ?? ""]
    return Exchange(request: position, reply: reply == nil ? Exchange.noLine : position + 1)
  }

  func line(at position: Int64) -> [UInt8]? {
    position < 0 ? nil : Array(lines[Int(position)].utf8)
  }
}

extension ExplainedLine {
  /// The marked part of the line; empty if nothing is.
  var marked: String {
    guard let mark else { return "" }
    let scalars = text.unicodeScalars.dropFirst(mark.lowerBound).prefix(mark.count)
    return String(String.UnicodeScalarView(scalars))
  }
}

extension Judgement {
  /// How often each kind of anomaly was found, by its name, whether it is allowed or not.
  var counts: [String: Int] {
    Dictionary(uniqueKeysWithValues: (anomalies + allowed).map { ($0.kind.rawValue, $0.count) })
  }

  /// The verdict, its reasons and the anomalies, as lines for a terminal.
  func text(columnCount: Int? = nil) -> String {
    "verdict: \(verdict.rawValue)\n" + reasons.map { "  \($0)\n" }.joined()
      + anomalies.map { "\n" + $0.text(columnCount: columnCount) }.joined()
  }

  func figure(_ name: String) -> String? { figures.first { $0.name == name }?.value }

  /// The first explanation of an anomaly.
  func explanation(_ name: String) -> Explanation? {
    anomalies.first { $0.kind.rawValue == name }?.explanations.first
  }
}
