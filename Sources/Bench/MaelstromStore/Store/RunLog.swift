import Platform

// Maelstrom begins `jepsen.log` with the options of the run, one a line, and ends it with what went wrong:
//
//      :concurrency 12
//      :workload :kafka
//      :consistency-models [:read-committed]
//     …WARN⇥[n0 stdout] maelstrom.process: Error!
//     java.lang.AssertionError: Assert failed: Invalid dest for message #maelstrom.net.message.Message{…}
//     clojure.lang.ExceptionInfo: Node n0 crashed with exit status 3. …

/// What is taken from `jepsen.log` beside the operations.
struct RunLog: Sendable {
  private(set) var workload: StoredWorkload?
  private(set) var concurrency: Int?
  /// The consistency models that the run was asked to keep, as they are written.
  private(set) var models: [String] = []
  /// What `--availability` asked for: `total`, or a share.
  private(set) var availability: String?
  /// The nodes' names, in the order in which workers take them.
  private(set) var nodes: [String] = []
  /// Nodes that ended before the test did, with their exit statuses.
  private(set) var ended: [(node: String, status: Int?)] = []
  /// By node, the line after which Maelstrom read nothing more of its stdout.
  private(set) var complaints: [StdoutComplaint] = []
  /// Why the test itself broke, in Maelstrom's words.
  private(set) var crash: String?
  /// Whether the load is over and all clients are gone: an answer that comes now is missed by nobody.
  private var isOver = false

  init(_ file: StoreFile) {
    var reader = LineReader(file)
    var isHead = true
    var warning: Warning?
    while let line = reader.next() {
      if isHead, line.starts(with: Self.optionMark) { readOption(line) }
      let isDated = Self.isDated(line)
      // The text of a warning follows its first line, up to the stack trace.
      if isDated || line.starts(with: Self.traceMark) {
        if let ended = warning.take() { take(ended) }
      } else {
        warning?.append(line)
      }
      if LogReader.firstField(of: line) != nil { continue }
      readEnd(line)
      if isDated {
        // The options are over when the second kind of line begins: one with a time.
        if isHead, !nodes.isEmpty { isHead = false }
        if line.suffix(Self.endMark.count).elementsEqual(Self.endMark) { isOver = true }
        warning = Warning(line)
      }
    }
    if let ended = warning.take() { take(ended) }
  }

  /// A warning that is being read.
  private struct Warning {
    private static let stdoutMark = Array(" stdout] ".utf8)
    private static let crashMark = Array("jepsen.core: Test crashed!".utf8)
    private static let byteCountMax = 10_000

    /// The node whose stdout it is about; `nil` if it tells why the test broke.
    let node: String?
    private(set) var text: [UInt8] = []

    /// Reads the first line; `nil` if it is of no interest.
    init?(_ line: ArraySlice<UInt8>) {
      let head = line.prefix(120)
      guard head.split(separator: 0x09).dropFirst().first?.elementsEqual("WARN".utf8) ?? false,
        let bracket = head.firstIndex(of: UInt8(ascii: "["))
      else { return nil }
      if line.suffix(Self.crashMark.count).elementsEqual(Self.crashMark) {
        node = nil
      } else if let end = head[bracket...].firstIndex(of: UInt8(ascii: " ")),
        line[end...].starts(with: Self.stdoutMark)
      {
        node = String(decoding: line[(bracket + 1)..<end], as: UTF8.self)
      } else {
        return nil
      }
    }

    mutating func append(_ line: ArraySlice<UInt8>) {
      guard text.count < Self.byteCountMax else { return }
      text += line.prefix(Self.byteCountMax) + [0x0A]
    }
  }

  private mutating func take(_ warning: Warning) {
    let text = String(decoding: warning.text, as: UTF8.self)
    if let node = warning.node {
      if complaints.contains(where: { $0.node == node }) { return }
      let complaint = StdoutComplaint(node: node, text)
      if !isOver || !complaint.isLate { complaints.append(complaint) }
    } else if crash == nil, let first = text.split(separator: "\n").first {
      // Java's name of the kind of error says nothing to others.
      let words = first.firstRange(of: "Exception: ").map { first[$0.upperBound...] } ?? first
      // What a node wrote before it ended stands below, and in its own log.
      let sentence = words.prefix(
        upTo: words.firstRange(of: " Before crashing")?.lowerBound ?? words.endIndex)
      crash = PrintableText.of(
        String(sentence).replacing("clojure.lang.ExceptionInfo: ", with: ""), byteCountMax: 400)
    }
  }

  private static let traceMark = Array("\tat ".utf8)
  private static let endMark = Array("jepsen.core: Run complete, writing".utf8)

  /// Whether a line begins with a date and a time: `2026-12-22 08:48`.
  private static func isDated(_ line: ArraySlice<UInt8>) -> Bool {
    let head = Array(line.prefix(16))
    return head.count == 16 && head[4] == UInt8(ascii: "-") && head[7] == UInt8(ascii: "-")
      && head[10] == 0x20 && head[13] == UInt8(ascii: ":")
  }
  private static let optionMark = Array(" :".utf8)

  // MARK: Options

  private mutating func readOption(_ line: ArraySlice<UInt8>) {
    let text = String(decoding: line.dropFirst(2).prefix(10_000), as: UTF8.self)
    let parts = text.split(separator: " ", maxSplits: 1)
    guard parts.count == 2 else { return }
    // The last option is followed by the end of them all.
    let words = parts[1].split { " []{}:,\"".contains($0) }.map(String.init)
    switch parts[0] {
    case "workload": workload = words.first.flatMap { StoredWorkload(rawValue: $0) }
    case "concurrency": concurrency = words.first.flatMap { Int($0) }.flatMap { $0 > 0 ? $0 : nil }
    case "consistency-models": models = words
    case "availability": availability = words.first == "nil" ? nil : words.first
    case "nodes": nodes = words
    default: break
    }
  }

  // MARK: Nodes

  /// Notes a node that ended by itself, as in `Node n0 crashed with exit status 3`.
  private mutating func readEnd(_ line: ArraySlice<UInt8>) {
    let words = line.prefix(10_000).split(separator: 0x20)
    guard let place = words.firstIndex(where: { $0.elementsEqual("crashed".utf8) }), place >= 2,
      words[place - 2].suffix(4).elementsEqual("Node".utf8), words.count > place + 4
    else { return }
    let node = String(decoding: words[place - 1], as: UTF8.self)
    let status = words[place + 4].prefix { $0 == UInt8(ascii: "-") || (0x30...0x39).contains($0) }
    if ended.contains(where: { $0.node == node }) { return }
    ended.append((node, Int(String(decoding: status, as: UTF8.self))))
  }
}
