import Explaining
import Checking
import Cluster
import FastJSON
import NodeServices
import Platform

// Messages from nodes to other nodes and to services. Maelstrom parses each message and serialises it again,
// with its sequence number in the test as `id`. The bench checks the sender's line just as strictly, and
// forwards it with the `id` prepended. The result has the same members, except for any `id` that the sender
// set.

extension Load {
  /// Services ignore a node that has left this many bytes of its input unread.
  ///
  /// Otherwise a node that asks for a large value in a loop would fill the bench's memory.
  private static let unreadByteCountMax: Int = 256 << 20

  /// Forwards the current message to a node or a service.
  mutating func forward(
    _ line: InputBuffer.Line, _ defect: ReplyReader.Defect?, to destination: Endpoint
  ) {
    guard let source = reply.source.endpoint else { return }
    let message = Self.message(of: line, defect)
    var kind = MessageKind.other
    if let type = reply.type { kind = messageKinds.kind(ofType: message.extracting(type)) }
    let tag = UInt64(line.position)
    if hold(message, from: source, to: destination, kind, tag: tag) { return }
    if case .node(let receiver) = destination, options.network.isInstant {
      guard network.pass(from: source, to: destination, at: now, kind: kind, tag: tag) else {
        return
      }
      options.trace.received(message)
      writer.append(message, hasUsualEnvelope: reply.hasUsualEnvelope, to: &outboxes[receiver])
      outboxes[receiver].append(UInt8(ascii: "\n"))
    } else {
      scratch.removeAll()
      writer.append(message, hasUsualEnvelope: reply.hasUsualEnvelope, to: &scratch)
      network.send(&scratch, from: source, to: destination, at: now, kind: kind, tag: tag)
    }
  }

  /// Returns the message on a line, without any trailing bytes that the reader found.
  @_lifetime(copy line)
  private static func message(
    of line: InputBuffer.Line, _ defect: ReplyReader.Defect?
  ) -> RawSpan {
    guard defect?.kind == .trailingBytes else { return line.bytes }
    var scanner = JSONScanner(line.bytes)
    guard let slice = try? scanner.value() else { return line.bytes }
    return line.bytes.extracting(slice)
  }

  // MARK: Arrival

  /// Delivers the messages that are due to nodes' outboxes, and to services, which reply through the network.
  mutating func deliverDue() {
    while let request = network.deliver(
      until: now, to: &outboxes, ignoringRequestsBefore: forsakenRequests, options.trace)
    {
      guard case .node(let sender) = request.source,
        outboxes[sender].pendingCount < Self.unreadByteCountMax,
        let body = ObjectMember.value("body", of: request.line.bytes),
        let answer = services.answer(body, to: request.service, from: nodes.name(of: sender))
      else { continue }
      sendAnswer(answer, of: request.service, to: sender)
    }
  }

  /// The counts of all messages, including those that bypassed the network.
  var networkCounts: NetworkCounts {
    var counts = network.counts
    counts.clients.sent += directMessageCount
    counts.clients.delivered += directMessageCount
    return counts
  }

  private mutating func sendAnswer(_ body: [UInt8], of service: Services.Name, to node: Int) {
    scratch.removeAll()
    writer.appendID(to: &scratch)
    let parties =
      "\"src\":\"\(service.rawValue)\",\"dest\":\"\(nodes.name(of: node))\",\"body\":"
    scratch.append(Array(parties.utf8).bytes)
    scratch.append(body.bytes)
    scratch.append("}")
    // Record the line in the request spool, where explanations look for it.
    let position = requestSpool.appendLine(scratch.bytes)
    options.trace.sent(scratch.bytes)
    // Strip the quotes.
    let type = (ObjectMember.value("type", of: body.bytes) ?? []).dropFirst().dropLast()
    let kind = messageKinds.kind(ofType: Array(type).bytes)
    network.send(
      &scratch, from: .service(service), to: .node(node), at: now, kind: kind,
      tag: UInt64(position))
  }
}

/// A message that has arrived at a service.
struct ServiceRequest {
  let service: Services.Name
  let source: Endpoint
  let line: [UInt8]
}

extension ClusterNetwork {
  /// Sends the line in a buffer, which must not end with a newline.
  mutating func send(
    _ buffer: inout ByteBuffer, from source: Endpoint, to destination: Endpoint, at now: Instant,
    kind: MessageKind = .other, tag: UInt64 = 0
  ) {
    send(buffer.bytes, from: source, to: destination, at: now, kind: kind, tag: tag)
  }

  /// Appends the messages that have arrived by now to their nodes' outboxes.
  ///
  /// - Parameter forsakenRequests: for each node, the spool position before which client requests are
  ///   dropped. The node was killed before they arrived, and its next incarnation must not answer them.
  /// - Returns: the first message that has arrived at a service; `nil` once all due messages are delivered.
  mutating func deliver(
    until now: Instant, to outboxes: inout PerNode<ByteBuffer>,
    ignoringRequestsBefore forsakenRequests: [UInt64], _ trace: MessageTrace
  ) -> ServiceRequest? {
    while let delivery = nextDelivery(until: now) {
      switch delivery.destination {
      case .node(let node):
        if case .client = delivery.source, delivery.tag < forsakenRequests[node] { continue }
        trace.received(delivery.line)
        outboxes[node].append(delivery.line)
        outboxes[node].append(UInt8(ascii: "\n"))
      case .service(let service):
        trace.received(delivery.line)
        return ServiceRequest(
          service: service, source: delivery.source, line: delivery.line.copy)
      case .client: preconditionFailure("what goes to a client does not pass through the network")
      }
    }
    return nil
  }
}
