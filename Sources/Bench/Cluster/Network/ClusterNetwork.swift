import MKPlatform

// The network has no clock: each call passes the time. `advance` catches up, in order, on the events
// since the last call, such as a thread that wakes up and takes its next message. So the result does
// not depend on how often the network is called.
//
// Maelstrom delivers messages with one thread for each receiver (`maelstrom.net`, `recv!`):
//
// 1. As soon as its queue is not empty, the thread dequeues the message that is due first.
// 2. If the message's link is blocked at that moment, the thread drops it and returns to step 1.
// 3. Otherwise the thread sleeps, in whole milliseconds, until the message is due, and delivers it. It does
//    not check the queue meanwhile, so a message that is due earlier has to wait. This includes client
//    requests, which are due immediately.
//
// A message that was dequeued before a partition began therefore arrives during the partition, while one that
// was sent before it but is still queued is dropped.
//
// Differences from Maelstrom: its threads need time to poll their queues, to write and to wake up, whereas
// these steps are instantaneous here. It dequeues messages with equal due times in any order, whereas here
// they are dequeued in the order in which they were sent.

/// The simulated network between nodes and services, with its messages in flight.
///
/// A message costs O(log n) with n messages in flight, and allocates nothing in the steady state.
package struct ClusterNetwork: ~Copyable {
  /// A delivered message, whose line is borrowed from the network until the network is next used.
  package struct Delivery: ~Escapable {
    /// The line as it was sent, copied byte for byte.
    package let line: RawSpan
    package let source: Endpoint
    package let destination: Endpoint
    /// The tag that was passed to `send`.
    package let tag: UInt64
    /// The arrival time, which may be earlier than the time at which the message was fetched.
    package let arrivedAt: Instant

    @_lifetime(copy line)
    fileprivate init(line: RawSpan, _ packet: Packet) {
      self.line = line
      source = packet.source
      destination = packet.destination
      tag = packet.tag
      arrivedAt = packet.arrivedAt
    }
  }

  package let options: NetworkOptions
  package let endpoints: EndpointNumbers
  package var counts: NetworkCounts
  /// The outcomes of messages between nodes, and between nodes and services.
  package private(set) var log = DeliveryLog()

  var blockedLinks: BlockedLinks
  private var latency: LatencyDraw
  private var linkFaults: LinkFaults
  private var lines = MessageStore()
  private var packets: [Packet] = []
  private var freePackets: [Int32] = []
  private var receivers: [Receiver]
  /// For each receiver, whether it is down and therefore loses its messages.
  private var isDown: [Bool]
  /// The time of each receiver's next event.
  private var nextTimes: EarliestTable
  /// For each link, one more than the highest sequence number delivered over it.
  private var newestArrivals: [UInt64]
  private var nextNumber: UInt64 = 0
  private var nextOrder: UInt64 = 0
  private(set) var now: Instant = 0

  /// Creates a network with no messages in flight and no blocked links.
  ///
  /// Latency, loss, duplication and reordering each derive their own random sequence from `seed`, so changing
  /// one option does not affect the values drawn for another.
  package init(_ options: NetworkOptions, seed: UInt64) {
    self.options = options
    endpoints = EndpointNumbers(nodeCount: options.nodeCount)
    counts = NetworkCounts(nodeCount: options.nodeCount)
    blockedLinks = BlockedLinks(endpointCount: endpoints.count)
    isDown = Array(repeating: false, count: endpoints.count)
    var seeds = SplitMix64(seed: seed)
    latency = LatencyDraw(options, seed: seeds.next())
    linkFaults = LinkFaults(options, seeds: &seeds)
    receivers = Array(repeating: Receiver(), count: endpoints.count)
    nextTimes = EarliestTable(count: endpoints.count)
    newestArrivals = Array(repeating: 0, count: endpoints.count * endpoints.count)
  }

  /// The number of messages in flight, including duplicates.
  package var inFlightCount: Int { lines.count }

  /// The earliest time at which a message can arrive; `nil` if none is in flight.
  package var nextDeadline: Instant? {
    let time = nextTimes.earliestTime
    return time == .distantFuture ? nil : time
  }

  // MARK: Sending

  /// Sends a message, copying its line.
  ///
  /// Messages to clients arrive immediately and bypass the network. Messages from clients pass through it if
  /// they may have to wait (`delaysClients`). The message is counted under `kind`, and `tag` is an opaque
  /// value that is returned with its delivery. A message of a node or a service enters the network after
  /// `heldBack` nanoseconds, and does not delay others meanwhile.
  ///
  /// - Precondition: both endpoints exist, and `destination` is a node or a service.
  package mutating func send(
    _ line: RawSpan, from source: Endpoint, to destination: Endpoint, at time: Instant,
    kind: MessageKind = .other, tag: UInt64 = 0, heldBack: UInt64 = 0
  ) {
    let receiver = receiverNumber(destination)
    now = max(now, time)
    advance(receiver)
    let number = nextNumber
    nextNumber += 1
    guard let sender = endpoints.number(of: source) else {
      counts.clients.count(.sent)
      let packet = Packet(
        slot: lines.insert(line), source: source, destination: destination, link: nil, kind: kind,
        tag: tag, number: number, sentAt: now, dueAt: now)
      accept(add(packet), at: receiver)
      return
    }
    let link = sender * endpoints.count + receiver
    counts.count(.sent, link: link, kind: kind)
    let delay = latency.next()
    var fate = LinkFaults.Fate()
    if case .node = source, case .node = destination { fate = linkFaults.next() }
    fate.holdBack += heldBack
    if fate.isLost {
      counts.count(.lostByChance, link: link, kind: kind)
      log.append(.lostByChance, link: link, tag: tag, sentAt: now, endedAt: now)
    } else {
      let packet = Packet(
        slot: lines.insert(line), source: source, destination: destination, link: link, kind: kind,
        tag: tag, number: number, sentAt: now, dueAt: now + fate.holdBack + delay)
      accept(add(packet), at: receiver, heldBack: fate.holdBack)
    }
    guard let holdBack = fate.copyHoldBack else { return }
    counts.count(.duplicated, link: link, kind: kind)
    let packet = Packet(
      slot: lines.insert(line), source: source, destination: destination, link: link, kind: kind,
      tag: tag, number: number, sentAt: now, dueAt: now + holdBack + latency.next())
    accept(add(packet), at: receiver, heldBack: holdBack)
  }

  /// Accounts for a message with zero latency without copying its line, which the caller writes to the
  /// receiver.
  ///
  /// - Returns: whether the message is delivered.
  /// - Precondition: the network never delays messages (`NetworkOptions.isInstant`).
  package mutating func pass(
    from source: Endpoint, to destination: Endpoint, at time: Instant, kind: MessageKind,
    tag: UInt64
  ) -> Bool {
    precondition(options.isInstant, "this network delays messages")
    let receiver = receiverNumber(destination)
    now = max(now, time)
    nextNumber += 1
    guard let sender = endpoints.number(of: source) else {
      counts.clients.count(.sent)
      counts.clients.count(isDown[receiver] ? .lostToKill : .delivered)
      return !isDown[receiver]
    }
    let link = sender * endpoints.count + receiver
    let fate: DeliveryLog.Fate =
      blockedLinks.isBlocked(link) ? .lostToPartition : isDown[receiver] ? .lostToKill : .arrived
    counts.count(.sent, link: link, kind: kind)
    counts.count(fate.event, link: link, kind: kind)
    log.append(fate, link: link, tag: tag, sentAt: now, endedAt: now)
    return fate == .arrived
  }

  private func receiverNumber(_ destination: Endpoint) -> Int {
    guard let number = endpoints.number(of: destination) else {
      preconditionFailure("a message to a client does not pass through the network")
    }
    return number
  }

  private mutating func add(_ packet: Packet) -> Int32 {
    if let index = freePackets.popLast() {
      packets[Int(index)] = packet
      return index
    }
    packets.append(packet)
    return Int32(packets.count - 1)
  }

  /// Adds a packet to its receiver's queue, immediately or after `heldBack` nanoseconds.
  private mutating func accept(_ packet: Int32, at receiver: Int, heldBack: UInt64 = 0) {
    let order = nextOrder
    nextOrder += 1
    let dueAt = packets[Int(packet)].dueAt
    if options.delivery == .maelstrom, heldBack > 0 {
      receivers[receiver].heldBack.insert(
        DuePacket(dueAt: now + heldBack, order: order, packet: packet))
    } else {
      receivers[receiver].waiting.insert(
        DuePacket(dueAt: dueAt, order: order, packet: packet))
      if options.delivery == .maelstrom, receivers[receiver].sleep == nil {
        dequeueNext(receiver, at: now)
      }
    }
    advance(receiver)
  }

  /// Marks a node as down or as running; messages that arrive while it is down are lost.
  ///
  /// Messages that arrived earlier but have not been fetched are lost too.
  package mutating func setRunning(_ isRunning: Bool, node: Int, at time: Instant) {
    advanceAll(at: time)
    if isRunning, isDown[node] {
      while let packet = fetch(node) {
        recordLossToKill(packets[Int(packet)])
        free(packet)
      }
    }
    isDown[node] = !isRunning
  }

  // MARK: Time

  /// Runs a receiver's events up to now.
  private mutating func advance(_ receiver: Int) {
    switch options.delivery {
    case .maelstrom: advanceThread(receiver)
    case .ideal: advanceIdeal(receiver)
    }
    nextTimes[receiver] = nextTime(receiver)
  }

  private mutating func advanceThread(_ receiver: Int) {
    while true {
      let joining = receivers[receiver].heldBack.first
      if let sleep = receivers[receiver].sleep, sleep.until <= joining?.dueAt ?? .distantFuture {
        guard sleep.until <= now else { return }
        receivers[receiver].sleep = nil
        arrive(sleep.packet, receiver, at: sleep.until)
        dequeueNext(receiver, at: sleep.until)
      } else if let joining {
        guard joining.dueAt <= now else { return }
        _ = receivers[receiver].heldBack.popFirst()
        receivers[receiver].waiting.insert(
          DuePacket(
            dueAt: packets[Int(joining.packet)].dueAt, order: joining.order,
            packet: joining.packet))
        if receivers[receiver].sleep == nil { dequeueNext(receiver, at: joining.dueAt) }
      } else {
        return
      }
    }
  }

  /// Dequeues the next message for a receiver's thread, dropping messages whose link is blocked.
  private mutating func dequeueNext(_ receiver: Int, at time: Instant) {
    while let element = receivers[receiver].waiting.popFirst() {
      guard !dropIfBlocked(element.packet, at: time) else { continue }
      let wholeMilliseconds = element.dueAt.since(time) / 1_000_000
      receivers[receiver].sleep = (element.packet, time + wholeMilliseconds * 1_000_000)
      return
    }
  }

  private mutating func advanceIdeal(_ receiver: Int) {
    while let element = receivers[receiver].waiting.first, element.dueAt <= now {
      _ = receivers[receiver].waiting.popFirst()
      guard !dropIfBlocked(element.packet, at: element.dueAt) else { continue }
      arrive(element.packet, receiver, at: element.dueAt)
    }
  }

  /// Drops a message if its link is blocked, and returns whether it did.
  private mutating func dropIfBlocked(_ packet: Int32, at time: Instant) -> Bool {
    guard let link = packets[Int(packet)].link, blockedLinks.isBlocked(link) else { return false }
    counts.count(.lostToPartition, link: link, kind: packets[Int(packet)].kind)
    recordOutcome(.lostToPartition, packets[Int(packet)], at: time)
    free(packet)
    return true
  }

  private mutating func free(_ packet: Int32) {
    lines.remove(packets[Int(packet)].slot)
    freePackets.append(packet)
  }

  private mutating func arrive(_ packet: Int32, _ receiver: Int, at time: Instant) {
    packets[Int(packet)].arrivedAt = time
    if let last = receivers[receiver].lastArrived {
      packets[Int(last)].next = packet
    } else {
      receivers[receiver].firstArrived = packet
    }
    receivers[receiver].lastArrived = packet
  }

  /// The time of a receiver's next event, or of its first arrival that was not fetched.
  private func nextTime(_ receiver: Int) -> Instant {
    if let first = receivers[receiver].firstArrived { return packets[Int(first)].arrivedAt }
    if options.delivery == .ideal {
      return receivers[receiver].waiting.first?.dueAt ?? .distantFuture
    }
    return min(
      receivers[receiver].sleep?.until ?? .distantFuture,
      receivers[receiver].heldBack.first?.dueAt ?? .distantFuture)
  }

  // MARK: Arrival

  /// Returns the next message that has arrived by `time`, in arrival order, or `nil` if all have been
  /// fetched.
  @_lifetime(&self)
  package mutating func nextDelivery(until time: Instant) -> Delivery? {
    now = max(now, time)
    while let next = nextDeadline, next <= now {
      let receiver = nextTimes.earliest
      guard let fetched = fetch(receiver) else {
        advance(receiver)
        continue
      }
      let packet = packets[Int(fetched)]
      guard !isDown[receiver] else {
        recordLossToKill(packet)
        free(fetched)
        continue
      }
      recordDelivery(packet)
      // The freed slot cannot be overwritten while the delivery borrows the network.
      free(fetched)
      return Delivery(line: lines.line(at: packet.slot), packet)
    }
    return nil
  }

  /// Removes and returns the first packet of a receiver's arrival list.
  private mutating func fetch(_ receiver: Int) -> Int32? {
    guard let first = receivers[receiver].firstArrived else { return nil }
    receivers[receiver].firstArrived = packets[Int(first)].next
    if receivers[receiver].firstArrived == nil { receivers[receiver].lastArrived = nil }
    nextTimes[receiver] = nextTime(receiver)
    return first
  }

  private mutating func recordDelivery(_ packet: Packet) {
    guard let link = packet.link else { return counts.clients.count(.delivered) }
    counts.count(.delivered, link: link, kind: packet.kind)
    recordOutcome(.arrived, packet, at: packet.arrivedAt)
    if packet.number + 1 < newestArrivals[link] {
      counts.count(.reordered, link: link, kind: packet.kind)
    } else {
      newestArrivals[link] = packet.number + 1
    }
  }

  private mutating func recordLossToKill(_ packet: Packet) {
    guard let link = packet.link else { return counts.clients.count(.lostToKill) }
    counts.count(.lostToKill, link: link, kind: packet.kind)
    recordOutcome(.lostToKill, packet, at: packet.arrivedAt)
  }

  private mutating func recordOutcome(_ fate: DeliveryLog.Fate, _ packet: Packet, at time: Instant)
  {
    guard let link = packet.link else { return }
    log.append(fate, link: link, tag: packet.tag, sentAt: packet.sentAt, endedAt: time)
  }

  /// Runs the events of all receivers up to a time; called before a link or a node changes.
  mutating func advanceAll(at time: Instant) {
    now = max(now, time)
    for receiver in receivers.indices { advance(receiver) }
  }
}
