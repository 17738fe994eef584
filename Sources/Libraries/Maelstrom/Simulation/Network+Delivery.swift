import FastJSON
import MKLinePipeline
import MKNodeServices
import MKPlatform

extension Network {
  /// Sends each line of a node's output to its destination.
  func route(_ output: [UInt8], of sender: String) {
    var start: Int = 0
    while let end: Int = LineFeed.firstPosition(in: output.bytes, from: start) {
      let line: [UInt8] = Array(output[start...end])
      send(line, from: sender, to: Envelope(line).destination)
      start = end + 1
    }
  }

  /// Schedules the delivery of a line, subject to the link's speed, latency, loss and duplication.
  func send(_ line: [UInt8], from sender: String, to receiver: String) {
    guard clients[sender] == nil, clients[receiver] == nil, receiver != "c0" else {
      // Client messages have no latency and are never lost.
      events.add(.message(line, from: sender, to: receiver), at: clock.now)
      return
    }
    serverMessageCount += 1
    if !sharedLinks.isEmpty, let link: SharedLink = sharedLinks[[receiver, sender]] {
      link.carry(byteCount: line.count) { [unowned self] in
        transmit(line, from: sender, to: receiver, at: clock.now)
      }
    } else if let departure: Instant = departureTime(of: line, from: sender, to: receiver) {
      transmit(line, from: sender, to: receiver, at: departure)
    }
  }

  /// Applies loss, duplication and latency to a line that leaves its link at `departure`.
  private func transmit(
    _ line: [UInt8], from sender: String, to receiver: String, at departure: Instant
  ) {
    let isBetweenNodes = nodeNames.contains(sender) && nodeNames.contains(receiver)
    if isBetweenNodes, randomEvent(probability: lossRate) { return }
    let copyCount = isBetweenNodes && randomEvent(probability: duplicationRate) ? 2 : 1
    for _ in 0..<copyCount {
      events.add(.message(line, from: sender, to: receiver), at: departure + latency.draw(&random))
    }
  }

  /// Returns when a line has passed the queue of its link; nil if that queue is full.
  private func departureTime(of line: [UInt8], from sender: String, to receiver: String) -> Instant?
  {
    guard !limitedLinks.isEmpty, var link: LimitedLink = limitedLinks[[receiver, sender]] else {
      return clock.now
    }
    defer { limitedLinks[[receiver, sender]] = link }
    return link.enqueue(byteCount: line.count, at: clock.now)
  }

  /// Delivers a line to a service, a client or a node, unless the link to the node is blocked.
  func deliver(_ line: [UInt8], from sender: String, to receiver: String) {
    if let service = Services.Name(rawValue: receiver) {
      serve(line, by: service)
    } else if let client = clients[receiver] {
      client.receive(line)
    } else if !blockedLinks.contains([receiver, sender]) {
      runNode(receiver, input: alter?(line) ?? line)
    }
  }

  private func serve(_ line: [UInt8], by service: Services.Name) {
    let envelope = Envelope(line)
    guard let answer = services.answer(envelope.body, to: service, from: envelope.source) else {
      return
    }
    var emitter = JSONEmitter(capacity: 128)
    emitter.message(from: service.rawValue, to: envelope.source, body: answer)
    send(emitter.bytes.copy, from: service.rawValue, to: envelope.source)
  }

  /// Returns true with the given probability.
  private func randomEvent(probability: Double) -> Bool {
    probability > 0 && Double.random(in: 0..<1, using: &random) < probability
  }
}

/// The sender and the receiver of a line, and its body.
struct Envelope {
  var source = ""
  var destination = ""
  var body: [UInt8] = []

  /// - Precondition: the line is a message.
  init(_ line: [UInt8]) {
    var scanner = JSONScanner(line.bytes)
    do {
      try scanner.beginObject()
      while let name = try scanner.nextName() {
        if scanner.matches(name, "src") {
          source = scanner.text(of: try scanner.string())
        } else if scanner.matches(name, "dest") {
          destination = scanner.text(of: try scanner.string())
        } else if scanner.matches(name, "body") {
          body = line.bytes.extracting(try scanner.value()).copy
        } else {
          try scanner.skipValue()
        }
      }
      try scanner.end()
    } catch {
      preconditionFailure("invalid message (\(error)): \(String(decoding: line, as: UTF8.self))")
    }
  }
}

extension JSONEmitter {
  /// Emits a message line around a body that is already encoded.
  mutating func message(from source: String, to destination: String, body: [UInt8]) {
    let start: Int = count
    literal("{\"src\":")
    quoted(source)
    literal(",\"dest\":")
    quoted(destination)
    literal(",\"body\":")
    literal(body.bytes)
    literal("}")
    endLine(startedAt: start)
  }
}
