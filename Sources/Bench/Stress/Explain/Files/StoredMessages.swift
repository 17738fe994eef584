import FastJSON
import MKCluster
import MKMaelstromStore
import MKNodeServices
import MKPlatform

/// The messages between nodes and the injected partitions of a Maelstrom run, in the form used for live runs.
struct StoredMessages {
  private static let slowNanoseconds: UInt64 = 500_000_000

  let endpoints: EndpointNumbers
  private(set) var log: DeliveryLog = DeliveryLog()
  private(set) var faults: [InjectedFault] = []
  /// The indices of the partitions that the history shows to block no link.
  ///
  /// The links in `faults` cannot show that, because they omit the nodes that the journal does not know.
  private var emptyPartitions: Set<Int> = []
  /// Whether it is certain that the nodes sent no messages to each other or to a service.
  let areNone: Bool
  /// Whether it is certain that every message arrived.
  private(set) var haveAllArrived: Bool

  /// The partitions that may have had an effect.
  var effectiveFaults: [InjectedFault] {
    faults.indices.filter { !emptyPartitions.contains($0) }.map { faults[$0] }
  }

  /// Whether a message took so long that a correct node's own timeout may have fired.
  var areSlow: Bool { log.entries.contains { $0.endedAt.since($0.sentAt) > Self.slowNanoseconds } }

  init(_ run: StoredRun) {
    let journal: NetJournal = run.journal
    areNone = journal.isComplete && journal.messages.isEmpty
    haveAllArrived = journal.isComplete
    let parties: [(name: NameNumber, endpoint: Endpoint)] = journal.peerNames.compactMap { name in
      Self.endpoint(journal.names.text(of: name)).map { (name, $0) }
    }
    var nodeCount: Int = 1
    for case (_, .node(let node)) in parties { nodeCount = max(nodeCount, node + 1) }
    endpoints = EndpointNumbers(nodeCount: nodeCount)
    var numbers: [Int?] = Array(repeating: nil, count: Int(parties.last?.name ?? 0) + 1)
    for (name, endpoint) in parties { numbers[Int(name)] = endpoints.number(of: endpoint) }
    func number(_ name: NameNumber) -> Int? { Int(name) < numbers.count ? numbers[Int(name)] : nil }
    func instant(_ time: Int64) -> Instant {
      Instant(nanoseconds: time > journal.clock ? UInt64(time - journal.clock) : 0)
    }
    for message in journal.messages {
      if message.receivedAt == nil {
        haveAllArrived = false
        // In an incomplete journal, a message without a receipt may have arrived.
        if !journal.isComplete { continue }
      }
      guard let source: Int = number(message.source),
        let destination: Int = number(message.destination)
      else { continue }
      // A message that never arrived was dropped by a partition, or was in flight when the run ended.
      log.append(
        message.receivedAt == nil ? .lostToPartition : .arrived,
        link: source * endpoints.count + destination, tag: UInt64(message.line),
        sentAt: instant(message.sentAt), endedAt: instant(message.receivedAt ?? message.sentAt))
    }
    for (line, value) in run.operations.index.nemesisLines { apply(line, value) }
  }

  /// Applies a line of the nemesis to the list of partitions.
  ///
  /// Two lines start each partition: the first names its shape, and the second lists the dropped links.
  private mutating func apply(_ line: HistoryLine, _ value: [UInt8]) {
    if line.name == .stopPartition {
      guard let last: Int = faults.indices.last, faults[last].end == nil else { return }
      faults[last].end = UInt64(line.time)
    } else if value.count > 1, value[0] == UInt8(ascii: ":") {
      let shape: Grudge.Shape =
        Grudge.Shape(rawValue: String(decoding: value.dropFirst(), as: UTF8.self)) ?? .one
      let grudge: Grudge = Grudge(shape, cutting: Links(endpointCount: endpoints.nodeCount))
      faults.append(InjectedFault(.partition(grudge), start: UInt64(line.time)))
    } else if let last: InjectedFault = faults.last, case .partition(let grudge) = last.event,
      let (links, isEmpty): (Links, Bool) = try? droppedLinks(in: value)
    {
      if isEmpty { emptyPartitions.insert(faults.count - 1) }
      faults[faults.count - 1] = InjectedFault(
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
