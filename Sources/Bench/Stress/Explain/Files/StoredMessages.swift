import FastJSON
import MKChecking
import MKCluster
import MKMaelstromStore
import MKNodeServices
import MKPlatform

/// The messages between nodes and the injected faults of a Maelstrom run, in the form used for live runs.
struct StoredMessages {
  private static let slowNanoseconds: UInt64 = 500_000_000
  /// How long a partition may still drop messages after the line that stops it.
  private static let healingNanoseconds: UInt64 = 1_000_000_000

  private let journal: NetJournal
  let endpoints: EndpointNumbers
  /// The messages, each tagged with its index in `journal.messages`.
  ///
  /// Positions in the files would not give the order of a node's output, because a restarted node can continue in an
  /// earlier file.
  private(set) var log: DeliveryLog = DeliveryLog()
  private var partitions: [InjectedFault] = []
  /// The kills and pauses, one for each affected node.
  private let nodeFaults: [InjectedFault]
  /// The indices of the partitions that the history shows to block no link.
  ///
  /// The links in `partitions` cannot show that, because they omit the nodes that the journal does not know.
  private var emptyPartitions: Set<Int> = []
  /// Whether it is certain that the nodes sent no messages to each other or to a service.
  let areNone: Bool
  /// Whether it is certain that every message arrived.
  private(set) var haveAllArrived: Bool
  /// The time of the history after which an unfinished run's journal may lack messages of services.
  let servicesEnd: Int64

  var faults: [InjectedFault] { (partitions + nodeFaults).sorted(on: \.start) }

  /// The faults that may have had an effect.
  var effectiveFaults: [InjectedFault] {
    partitions.indices.filter { !emptyPartitions.contains($0) }.map { partitions[$0] } + nodeFaults
  }

  /// Whether a fault can account for a message that did not arrive; a pause only delays messages.
  var hasDrops: Bool { !haveAllArrived && effectiveFaults.contains { $0.event.kind != .pause } }

  /// Whether a message took so long that a correct node's own timeout may have fired.
  var areSlow: Bool {
    log.entries.contains {
      $0.fate == .arrived && $0.endedAt.since($0.sentAt) > Self.slowNanoseconds
    }
  }

  init(_ run: StoredRun) {
    let journal: NetJournal = run.journal
    self.journal = journal
    areNone = journal.isComplete && journal.messages.isEmpty
    haveAllArrived = journal.isComplete
    servicesEnd = run.isUnfinished && !journal.isComplete ? Self.endOfServices(in: journal) : .max
    let parties: [(name: NameNumber, endpoint: Endpoint)] = journal.peerNames.compactMap { name in
      Self.endpoint(journal.names.text(of: name)).map { (name, $0) }
    }
    var nodeCount: Int = 1
    for case (_, .node(let node)) in parties { nodeCount = max(nodeCount, node + 1) }
    endpoints = EndpointNumbers(nodeCount: nodeCount)
    nodeFaults = run.downtimes.all.compactMap { Self.fault($0, in: run) }
    for (line, value) in run.operations.index.nemesisLines
    where line.name == .startPartition || line.name == .stopPartition {
      apply(line, value)
    }
    let kills: [[InjectedFault]] = (0..<endpoints.count).map { number in
      number < nodeCount ? nodeFaults.filter { $0.event == .kill([number]) } : []
    }
    var numbers: [Int?] = Array(repeating: nil, count: Int(parties.last?.name ?? 0) + 1)
    for (name, endpoint) in parties { numbers[Int(name)] = endpoints.number(of: endpoint) }
    func number(_ name: NameNumber) -> Int? { Int(name) < numbers.count ? numbers[Int(name)] : nil }
    func instant(_ time: Int64) -> Instant {
      Instant(nanoseconds: time > journal.clock ? UInt64(time - journal.clock) : 0)
    }
    for (index, message) in journal.messages.enumerated() {
      if message.receivedAt == nil {
        haveAllArrived = false
        // In an incomplete journal, a message without a receipt may have arrived.
        if !journal.isComplete { continue }
      }
      guard let source: Int = number(message.source),
        let destination: Int = number(message.destination)
      else { continue }
      let sentAt: Instant = instant(message.sentAt)
      let (fate, endedAt): (DeliveryLog.Fate, Instant) =
        message.receivedAt.map { (.arrived, instant($0)) }
        ?? loss(from: source, to: destination, sentAt: sentAt, kills: kills[destination])
      log.append(
        fate, link: source * endpoints.count + destination, tag: UInt64(index),
        sentAt: sentAt, endedAt: endedAt)
    }
  }

  /// Returns the time of the history until which an incomplete journal has the messages of the key-value services.
  ///
  /// A reply without a request shows that the file of a node's output has ended. The file of a receiver has ended
  /// if a message to that receiver has a higher number than every message whose receipt it records.
  /// A service whose file is empty gives no evidence, and is ignored.
  private static func endOfServices(in journal: NetJournal) -> Int64 {
    var lastReceived: [NameNumber: Int64] = [:]
    for message in journal.messages where message.receivedAt != nil {
      lastReceived[message.destination] = message.number
    }
    let services: [NameNumber] = lastReceived.keys.filter { name in
      Services.Name(rawValue: journal.names.text(of: name)).map { $0 != .timestamps } ?? false
    }
    var unansweredCounts: [NameNumber: Int] = [:]
    var end: Int64 = 0
    for message in journal.messages {
      let isReply: Bool = services.contains(message.source)
      guard isReply || services.contains(message.destination) else { continue }
      end = message.sentAt - journal.clock
      let node: NameNumber = isReply ? message.destination : message.source
      unansweredCounts[node, default: 0] += isReply ? -1 : 1
      let lacksRequest: Bool = unansweredCounts[node, default: 0] < 0
      if lacksRequest || message.number > lastReceived[message.destination] ?? .min { break }
    }
    return end
  }

  /// Returns why and when a message was lost, given the kills of its destination in order.
  ///
  /// A kill discards the messages that are sent during it, and those that are still in flight. Any other message
  /// was dropped by a partition, or was in flight when the run ended.
  private func loss(
    from source: Int, to destination: Int, sentAt: Instant, kills: [InjectedFault]
  ) -> (DeliveryLog.Fate, Instant) {
    let sent: UInt64 = sentAt.nanoseconds
    let next: Int = lowerBound(in: kills.indices) { kills[$0].end ?? .max < sent }
    guard next < kills.count else { return (.lostToPartition, sentAt) }
    let killed: UInt64 = kills[next].start
    if killed <= sent { return (.lostToKill, sentAt) }
    return isPartitioned(from: source, to: destination, during: sent...killed)
      ? (.lostToPartition, sentAt) : (.lostToKill, Instant(nanoseconds: killed))
  }

  /// Whether a partition may have blocked the link to a node at some time of a period.
  private func isPartitioned(from source: Int, to node: Int, during period: ClosedRange<UInt64>)
    -> Bool
  {
    guard source < endpoints.nodeCount else { return false }
    let first: Int = lowerBound(in: partitions.indices) { index in
      partitions[index].end.map { $0 + Self.healingNanoseconds < period.lowerBound } ?? false
    }
    return partitions[first...].lazy.prefix { $0.start <= period.upperBound }.contains { fault in
      guard case .partition(let grudge) = fault.event else { return false }
      return grudge.links.contains(from: source, to: node)
    }
  }

  /// Converts a downtime to a fault; `nil` if its node has no number.
  private static func fault(_ downtime: Downtimes.Downtime, in run: StoredRun) -> InjectedFault? {
    // Without messages, a node is known only by its index in the log's list.
    let index: Int? = run.journal.calls.isEmpty ? run.log?.nodes.firstIndex(of: downtime.node) : nil
    guard case .node(let node) = index.map(Endpoint.node) ?? endpoint(downtime.node) else {
      return nil
    }
    return InjectedFault(
      downtime.kind == .kill ? .kill([node]) : .pause([node]), start: UInt64(downtime.start),
      end: downtime.end.map { UInt64($0) })
  }

  /// Applies a line of the nemesis to the list of partitions.
  ///
  /// Two lines start each partition: the first names its shape, and the second lists the dropped links.
  private mutating func apply(_ line: HistoryLine, _ value: [UInt8]) {
    if line.name == .stopPartition {
      guard let last: Int = partitions.indices.last, partitions[last].end == nil else { return }
      partitions[last].end = UInt64(line.time)
    } else if value.count > 1, value[0] == UInt8(ascii: ":") {
      let shape: Grudge.Shape =
        Grudge.Shape(rawValue: String(decoding: value.dropFirst(), as: UTF8.self)) ?? .one
      let grudge: Grudge = Grudge(shape, cutting: Links(endpointCount: endpoints.nodeCount))
      partitions.append(InjectedFault(.partition(grudge), start: UInt64(line.time)))
    } else if let last: InjectedFault = partitions.last, case .partition(let grudge) = last.event,
      let (links, isEmpty): (Links, Bool) = try? droppedLinks(in: value)
    {
      if isEmpty { emptyPartitions.insert(partitions.count - 1) }
      partitions[partitions.count - 1] = InjectedFault(
        .partition(Grudge(grudge.shape, cutting: links)), start: last.start)
    }
  }

  /// Parses `[:isolated {"n1" #{"n0"}}]`, which means that n1 receives nothing from n0.
  ///
  /// - Returns: the links between the known nodes, and whether there is no link at all.
  private func droppedLinks(in value: [UInt8]) throws -> (links: Links, isEmpty: Bool) {
    var json: JSONEmitter = JSONEmitter()
    var scanner: EDNScanner = EDNScanner(value.bytes)
    try scanner.convertValue(to: &json)
    let document: JSONDocument = try JSONDocument(json.bytes)
    var links: Links = Links(endpointCount: endpoints.nodeCount)
    var isEmpty: Bool = true
    var receivers: JSONViewValues = try document[1].values()
    while let list: JSONView = receivers.next() {
      var senders: JSONViewValues = try list.values()
      while let sender: JSONView = senders.next() {
        isEmpty = false
        guard case .node(let source) = Self.endpoint(try sender.string()),
          case .node(let destination) = Self.endpoint(receivers.name),
          max(source, destination) < endpoints.nodeCount
        else { continue }
        links.insert(from: source, to: destination)
      }
    }
    return (links, isEmpty)
  }

  private static func endpoint(_ name: String) -> Endpoint? {
    if name.first == "n", let node: Int = Int(name.dropFirst()), (0..<1000).contains(node) {
      return .node(node)
    }
    return Services.Name(rawValue: name).map { .service($0) }
  }
}

extension StoredMessages: RecordedLines {
  /// Returns the line of the message that has this tag in `log`.
  func line(at tag: Int64) -> [UInt8]? { journal.line(at: journal.messages[Int(tag)].line) }
}
