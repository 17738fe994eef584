import Checking
import Cluster
import Platform

// Which node knew of a value, and since when. An explanation has the lines that clients exchanged with
// nodes: a value is sent to n1, and n2 answers as if there were none. What is between the two are messages,
// and here those are found that had a part in it:
//
// 1. At first only the node knows of the value that was asked to take it.
// 2. All messages are gone through in the order in which they were sent. One that names the value, from a
//    node or service that knows of it to one that does not yet, is news: from its arrival on the receiver
//    knows, too.
// 3. Told are, for each other node in the explanation and for each service, the messages by which the value
//    came to it, step by step, and the first that would have brought it and was lost. If a node had heard
//    nothing of it, and something else to it was lost to a cut, that is told: nothing could have come.
//    Where an explanation has one node, the others are all that there are.
//
// Whether a message names a value is a question of its text (`Subject`), since each node has messages of
// its own making. So a number that only looks like the value may be taken for it, and a node that packs its
// values is not understood; the messages are shown for people to read, and no verdict rests on them.

/// Finds the messages between nodes that had a part in what an explanation tells.
package struct MessageTeller {
  /// How many messages are read for one value at most, and how many of an explanation are told.
  private static let readCountMax = 4_000
  private static let toldCountMax = 8
  /// How many messages are shown after a request that was not answered.
  private static let unansweredCountMax = 6
  /// How many of the other messages are shown, at the beginning and at the end of the time in question.
  private static let surroundingCount = 5

  /// What became of messages, by when they were sent.
  private let log: [DeliveryLog.Entry]
  private let endpoints: EndpointNumbers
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

  /// Puts the messages that had a part in them into all explanations.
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
    /// For each message that is told, the index of its subject.
    var told: [Int: Int] = [:]
    for line in explanation.lines {
      guard let subject = line.subject, !subjects.contains(subject) else { continue }
      for place in news(of: subject, from: line, to: nodes, until: time.upperBound)
      where told[place] == nil {
        told[place] = subjects.count
      }
      subjects.append(subject)
    }
    // What happened at one node, and reached no other node, is explained without them.
    guard nodes.count > 1 || !told.isEmpty else { return }
    let places = told.keys.sorted(on: \.self).prefix(Self.toldCountMax)
    explanation.lines += places.map { explain(log[$0], told[$0].map { subjects[$0] }) }
    // The sort is stable.
    explanation.lines = explanation.lines.sorted(on: \.time)
    explanation.surroundings = surroundings(of: Set(places), among: nodes, in: time)
  }

  /// Messages between the same nodes and services that are not told, the first and the last of them.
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

  private func source(of entry: DeliveryLog.Entry) -> Int { Int(entry.link) / endpoints.count }
  private func destination(of entry: DeliveryLog.Entry) -> Int { Int(entry.link) % endpoints.count }

  private func instant(_ time: Int64) -> Instant { Instant(nanoseconds: UInt64(max(time, 0))) }

  /// The messages by which a value came to some nodes and to services, or would have.
  private func news(
    of subject: Subject, from line: ExplainedLine, to nodes: Set<Int>, until end: Instant
  ) -> Set<Int> {
    let start = instant(line.time)
    /// By receiver, the message that brought the value first.
    var arrivals: [Int: Int] = [:]
    func knownSince(_ party: Int) -> Instant {
      party == line.node ? start : arrivals[party].map { log[$0].endedAt } ?? .distantFuture
    }
    /// By receiver, the first message that named the value and was lost, and the first of all to a cut.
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
      } else if entry.endedAt < knownSince(destination) {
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

  private func firstPlace(since time: Instant) -> Int {
    lowerBound(in: log.indices) { log[$0].sentAt < time }
  }

  private func text(of entry: DeliveryLog.Entry) -> [UInt8]? {
    let isAnswer = source(of: entry) >= endpoints.nodeCount
    return (isAnswer ? requests : replies).line(at: Int64(entry.tag))
  }

  /// A message as an explanation has it; without a subject as one that only went by.
  private func explain(_ entry: DeliveryLog.Entry, _ subject: Subject?) -> ExplainedLine {
    let destination = endpoints.endpoint(destination(of: entry)).name
    let route = ExplainedLine.Route(
      source: endpoints.endpoint(source(of: entry)).name, destination: destination,
      end: Int64(clamping: entry.endedAt.nanoseconds), isLost: entry.fate != .arrived)
    let sent = Int64(clamping: entry.sentAt.nanoseconds)
    let end = ExplainedLine.seconds(route.end)
    let note =
      switch entry.fate {
      case .arrived where subject == nil: ""
      case .arrived where end == ExplainedLine.seconds(sent): "\(destination) hears of it"
      case .arrived: "\(destination) hears of it at \(end) s"
      case .lostToCut: "never arrives: the link was cut at \(end) s"
      case .lostByChance: "never arrives: it was lost by chance"
      case .lostToKill: "never arrives: \(destination) was down at \(end) s"
      }
    var line = ExplainedLine(route, time: sent, note: note)
    if let text = text(of: entry) { line.show(text, around: subject?.find(in: text)) }
    return line
  }
}
