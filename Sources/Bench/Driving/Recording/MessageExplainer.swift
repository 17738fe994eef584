import Explaining
import Checking
import Cluster
import Platform

// An explanation starts with the lines between clients and nodes: a value is sent to n1, and n2 answers
// without it. This file adds the messages between the nodes that decided the outcome:
//
// 1. At first, only the node that received the request has the value.
// 2. The messages are read in the order in which they were sent. A node or service has the value from the
//    arrival of the first message that carries it, unless a service refused that message.
// 3. For each service and each other node of the explanation, the messages that brought the value to it are
//    shown, and so is the first one that was lost. If the value never arrived and any message was lost to
//    a partition, that message is shown. An explanation with one node considers all other nodes.
// 4. For a value that was stored twice, the two messages that stored it are shown instead.
//
// `Subject` decides whether a message carries a value. It does not recognise values that a node has packed
// into another encoding. The messages are only shown to the user; no verdict depends on them.

/// Finds the messages between nodes that are relevant to an explanation.
package struct MessageExplainer {
  /// The maximum numbers of messages that are read for one value, and that are shown in one explanation.
  static let readCountMax = 4_000
  private static let toldCountMax = 8
  /// How many messages are shown after a request that was not answered.
  private static let unansweredCountMax = 8
  /// How many messages after a send are searched for its second write, which may follow a timeout.
  private static let retryDistanceMax: Int = 20_000
  /// How many messages after a request to a service are searched for its reply.
  private static let replyDistanceMax: Int = 1_000
  /// How many other messages are shown at each end of the period that an explanation covers.
  private static let surroundingCount = 5

  /// The delivery log, sorted by send time.
  let log: [DeliveryLog.Entry]
  let endpoints: EndpointNumbers
  /// The lines of clients and services, and the lines of nodes.
  private let requests: any RecordedLines
  private let replies: any RecordedLines

  package init(
    _ log: DeliveryLog, between endpoints: EndpointNumbers, requests: any RecordedLines,
    replies: any RecordedLines
  ) {
    self.log = log.entries.sorted(on: \.sentAt.nanoseconds)
    self.endpoints = endpoints
    self.requests = requests
    self.replies = replies
  }

  /// Adds the relevant messages to all explanations.
  package func tell(in anomalies: inout [Anomaly]) {
    guard !log.isEmpty else { return }
    for anomaly in anomalies.indices {
      for explanation in anomalies[anomaly].explanations.indices {
        tell(in: &anomalies[anomaly].explanations[explanation])
      }
    }
  }

  /// The first messages that a node sent to other nodes and to services after a time, or got from them.
  package func messages(of node: Int, from start: Int64, until end: Int64) -> [ExplainedLine] {
    var messages: [ExplainedLine] = []
    for entry in log[firstPlace(since: instant(start))...]
    where source(of: entry) == node || destination(of: entry) == node {
      let isLater = Int64(clamping: entry.sentAt.nanoseconds) > end
      if isLater || messages.count == Self.unansweredCountMax { break }
      messages.append(explain(entry, nil))
    }
    return messages
  }

  private func tell(in explanation: inout Explanation) {
    let nodes = Set(explanation.lines.map(\.node))
    guard let first = explanation.lines.first, let last = explanation.lines.last else { return }
    let time = instant(first.time)...instant(last.time)
    var subjects: [Subject] = []
    /// For each message that is shown, the index of its subject.
    var told: [Int: Int] = [:]
    var repeats: Set<Int> = []
    for line in explanation.lines {
      guard let subject = line.subject, !subjects.contains(subject) else { continue }
      var places: Set<Int> = news(of: subject, from: line, to: nodes, until: time.upperBound)
      if explanation.symptoms.contains(.storedTwice),
        let (first, second) = bothWrites(of: subject, in: instant(line.time)...time.upperBound)
      {
        places = [first, second]
        repeats.insert(second)
      }
      for place in places where told[place] == nil { told[place] = subjects.count }
      subjects.append(subject)
    }
    // An anomaly that involves one node, and reached no other, is explained without messages.
    guard nodes.count > 1 || !told.isEmpty else { return }
    let places = told.keys.sorted(on: \.self).prefix(Self.toldCountMax)
    explanation.lines += places.map {
      explain(log[$0], told[$0].map { subjects[$0] }, isRepeat: repeats.contains($0))
    }
    // The sort is stable.
    explanation.lines = explanation.lines.sorted(on: \.time)
    explanation.surroundings = surroundings(of: Set(places), among: nodes, in: time)
  }

  /// The first and last of the remaining messages between the same nodes and services.
  private func surroundings(
    of told: Set<Int>, among nodes: Set<Int>, in time: ClosedRange<Instant>
  ) -> [ExplainedLine] {
    let parties = nodes.union(told.flatMap { [source(of: log[$0]), destination(of: log[$0])] })
    let range = firstPlace(since: time.lowerBound)..<firstPlace(since: time.upperBound)
    func isMeant(_ place: Int) -> Bool {
      !told.contains(place) && parties.contains(source(of: log[place]))
        && parties.contains(destination(of: log[place]))
    }
    let first = range.lazy.filter(isMeant).prefix(Self.surroundingCount)
    let last = range.reversed().lazy.filter(isMeant).prefix(Self.surroundingCount)
    return Set(first).union(last).sorted(on: \.self).map { explain(log[$0], nil) }
  }

  func source(of entry: DeliveryLog.Entry) -> Int { Int(entry.link) / endpoints.count }
  func destination(of entry: DeliveryLog.Entry) -> Int { Int(entry.link) % endpoints.count }

  private func instant(_ time: Int64) -> Instant { Instant(nanoseconds: UInt64(max(time, 0))) }

  /// The messages that carried a value to the given nodes and to services, or were lost on the way.
  private func news(
    of subject: Subject, from line: ExplainedLine, to nodes: Set<Int>, until end: Instant
  ) -> Set<Int> {
    let start = instant(line.time)
    /// By receiver, the message that brought the value first.
    var arrivals: [Int: Int] = [:]
    func knownSince(_ party: Int) -> Instant {
      party == line.node ? start : arrivals[party].map { log[$0].endedAt } ?? .distantFuture
    }
    /// By receiver, the first lost message with the value, and the first of any content lost to a partition.
    var losses: [Int: Int] = [:]
    var cuts: [Int: Int] = [:]
    var readCount = 0
    for place in firstPlace(since: start)..<log.count {
      let entry = log[place]
      guard entry.sentAt <= end, readCount < Self.readCountMax else { break }
      let destination = destination(of: entry)
      guard knownSince(source(of: entry)) <= entry.sentAt, entry.sentAt < knownSince(destination)
      else { continue }
      if entry.fate == .lostToCut, cuts[destination] == nil { cuts[destination] = place }
      if entry.fate != .arrived, losses[destination] != nil { continue }
      readCount += 1
      guard let text = text(of: entry), subject.find(in: text) != nil else { continue }
      if entry.fate != .arrived {
        losses[destination] = place
      } else if entry.endedAt < knownSince(destination), !isRefused(place, text) {
        arrivals[destination] = place
      }
    }
    var told: Set<Int> = []
    let others = nodes.count == 1 ? Set(losses.keys).union(cuts.keys) : nodes
    for party in others.union(endpoints.nodeCount..<endpoints.count) where party != line.node {
      var next = arrivals[party]
      while let place = next, told.insert(place).inserted {
        next = arrivals[source(of: log[place])]
      }
      let loss = losses[party] ?? (arrivals[party] == nil ? cuts[party] : nil)
      if let loss { told.insert(loss) }
    }
    return told
  }

  /// The first two messages that brought a value to one node or service.
  ///
  /// A node that writes a whole log repeats every value in every write, and one that gossips does
  /// the same. So a later message counts only if it has the value more often than the first did,
  /// stores it under another key, or is the same request again.
  private func bothWrites(of subject: Subject, in time: ClosedRange<Instant>) -> (Int, Int)? {
    var firsts: [Int: (place: Int, count: Int, key: [UInt8]?, content: [[UInt8]])] = [:]
    for place in (firstPlace(since: time.lowerBound)..<log.count).prefix(Self.retryDistanceMax) {
      let entry: DeliveryLog.Entry = log[place]
      guard entry.sentAt <= time.upperBound else { break }
      guard entry.fate == .arrived, source(of: entry) < endpoints.nodeCount,
        let text: [UInt8] = text(of: entry)
      else { continue }
      let count: Int = subject.occurrences(in: text).count
      guard count > 0, !isRefused(place, text) else { continue }
      let body: [UInt8] = ObjectMember.value("body", of: text.bytes) ?? []
      let key: [UInt8]? = ObjectMember.value("key", of: body.bytes)
      let content: [[UInt8]] = ObjectMember.all(of: body.bytes).filter { $0.name != "msg_id" }
        .map(\.value)
      guard let first = firsts[destination(of: entry)] else {
        firsts[destination(of: entry)] = (place, count, key, content)
        continue
      }
      if count > first.count || key != first.key || content == first.content {
        return (first.place, place)
      }
    }
    return nil
  }

  /// Whether a message is a request to a service that was answered with an error.
  private func isRefused(_ place: Int, _ request: [UInt8]) -> Bool {
    func member(_ name: String, of line: [UInt8]) -> ArraySlice<UInt8>? {
      JSONStep.find([.member("body"), .member(name)], in: line).map { line[$0] }
    }
    let sent: DeliveryLog.Entry = log[place]
    guard destination(of: sent) >= endpoints.nodeCount, let id = member("msg_id", of: request)
    else { return false }
    for entry in log[place...].prefix(Self.replyDistanceMax)
    where source(of: entry) == destination(of: sent) && destination(of: entry) == source(of: sent) {
      guard let reply: [UInt8] = text(of: entry), member("in_reply_to", of: reply) == id else {
        continue
      }
      return member("code", of: reply) != nil
    }
    return false
  }

  private func firstPlace(since time: Instant) -> Int {
    lowerBound(in: log.indices) { log[$0].sentAt < time }
  }

  func text(of entry: DeliveryLog.Entry) -> [UInt8]? {
    let isAnswer = source(of: entry) >= endpoints.nodeCount
    return (isAnswer ? requests : replies).line(at: Int64(entry.tag))
  }

  /// Converts a message to a line of an explanation; without a subject, the line is only context.
  private func explain(_ entry: DeliveryLog.Entry, _ subject: Subject?, isRepeat: Bool = false)
    -> ExplainedLine
  {
    let destination = endpoints.endpoint(destination(of: entry)).name
    let route = ExplainedLine.Route(
      source: endpoints.endpoint(source(of: entry)).name, destination: destination,
      end: Int64(clamping: entry.endedAt.nanoseconds), isLost: entry.fate != .arrived)
    let sent = Int64(clamping: entry.sentAt.nanoseconds)
    let end = ExplainedLine.seconds(route.end)
    let receives: String = "\(destination) receives the value\(isRepeat ? " again" : "")"
    let note =
      switch entry.fate {
      case .arrived where subject == nil: ""
      case .arrived where end == ExplainedLine.seconds(sent): receives
      case .arrived: "\(receives) at \(end) s"
      case .lostToCut: "never arrives: the link was cut at \(end) s"
      case .lostByChance: "never arrives: it was lost by chance"
      case .lostToKill: "never arrives: \(destination) was down at \(end) s"
      }
    var line = ExplainedLine(route, time: sent, note: note)
    if let text = text(of: entry) { line.show(text, around: subject?.find(in: text)) }
    return line
  }
}
