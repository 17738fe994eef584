import FastJSON
import MKChecking
import MKCluster
import MKExplaining
import MKNodeServices
import MKPlatform

// Handling of a line from a node. The checks follow Maelstrom's order: is it a message, and do its source and
// destination exist; then, if it goes to a client, is the client waiting for it, is it an error, and is its
// body well-formed.

/// The result of handling a line: its protocol violation, if that is among the first of its kind.
struct ReceivedLine {
  let violation: ProtocolViolation?
}

extension Load {
  /// Handles the next line that has been read from a node; `nil` if there is none.
  ///
  /// A line borrows its buffer, so it is fetched here. If `Bench` fetched it, the borrow would block access
  /// to the bench's other properties.
  mutating func receiveLine(from input: inout InputBuffer, of node: Int) -> ReceivedLine? {
    guard let read = input.nextLine() else { return nil }
    let position = replySpool.appendLine(read.bytes)
    let line = InputBuffer.Line(bytes: read.bytes, position: Int64(position))
    return ReceivedLine(violation: receive(line, of: node))
  }

  /// Handles one line from a node; the line's position is its position in the spool.
  ///
  /// - Returns: the line's protocol violation, if that is among the first of its kind.
  mutating func receive(_ line: InputBuffer.Line, of node: Int) -> ProtocolViolation? {
    let isSampled = crossCheck.isDue(byteCount: line.bytes.byteCount)
    let defect = ReplyReader.read(line.bytes, from: nodes, into: &reply, workload.readMember)
    if isSampled, defect == nil {
      crossCheck.compare(line.bytes, from: nodes, with: reply, workload.bodyDiffers)
    }
    var violation: ProtocolViolation?
    if let defect {
      violation = add(defect.kind, defect.detail, line, of: node)
      if defect.kind == .notUTF8 || defect.kind == .controlCharacter {
        return receiveRepaired(line, of: node) ?? violation
      }
      if defect.kind != .trailingBytes { return violation }
    }
    switch reply.source {
    case .node, .service: break
    case .client(let name) where clients.slot(named: name) != nil: break
    case .client(let name)
    where initializations[node].client == name && initializations[node].standing != .done: break
    case .client, .unknown:
      return add(.unknownSource, unswappedDetail(of: node) ?? "", line, of: node)
    }
    if reply.source != .node(node), phase != .initial {
      violation = add(.foreignSource, unswappedDetail(of: node) ?? "", line, of: node) ?? violation
    }
    options.trace.sent(line.bytes)
    switch reply.destination {
    case .client(let name):
      router.countReply(line.bytes)
      if !phase.isFinal {
        figures.replyCount += 1
        figures.replyByteCount += line.bytes.byteCount + 1
      }
      if let slot = clients.slot(named: name) {
        return deliver(line, of: node, to: slot) ?? violation
      }
      if receiveInitialization(line, to: name) { return violation }
      // The setup clients exist until the end of the run, but expect no further replies.
      if clients.setupNames.contains(name) { return add(.unexpectedReply, "", line, of: node) }
      guard clients.haveSeen(name: name) else {
        return add(.unknownDestination, "c\(name)", line, of: node)
      }
      if reply.kind == .initOK { return add(.secondInitOK, "", line, of: node) }
      let isOfInit = initializations.contains { $0.client == name }
      let detail =
        isOfInit ? "c\(name), which sent only init and has received its reply" : "c\(name)"
      let request: RequestID = RequestID(client: name, messageID: reply.inReplyTo)
      let pause: String? = clients.timedOutRequests.contains(request) ? pauseDetail(of: node) : nil
      return add(.clientGone, detail + (pause.map { "; \($0)" } ?? ""), line, of: node)
    case .node(let receiver):
      if phase == .initial {
        rejectMisdirectedReply(line, of: node)
        if registerPeerMessage(from: node, to: receiver) {
          violation = add(.earlyMessage, "", line, of: node) ?? violation
        }
      }
      traffic[node].countMessageToServer(at: line.position, time: now)
      forward(line, defect, to: .node(receiver))
    case .service(let service):
      traffic[node].countMessageToServer(at: line.position, time: now)
      forward(line, defect, to: .service(service))
    case .unknown:
      let services = Services.Name.allCases.map(\.rawValue).joined(separator: ", ")
      return add(
        .unknownDestination, "the destinations are nodes, clients and \(services)", line, of: node)
    }
    return violation
  }

  /// Names the mistake if the current line goes from a client to the node that wrote it.
  func unswappedDetail(of node: Int) -> String? {
    guard case .client = reply.source, reply.destination == .node(node) else { return nil }
    return "src and dest are those of the request; a reply must swap them"
  }

  /// Forwards the message on a line, without any trailing bytes, to a node or a service.
  private mutating func forward(
    _ line: InputBuffer.Line, _ defect: ReplyReader.Defect?, to destination: Endpoint
  ) {
    var message: RawSpan = line.bytes
    if defect?.kind == .trailingBytes {
      var scanner: JSONScanner = JSONScanner(line.bytes)
      if let slice: JSONSlice = try? scanner.value() { message = line.bytes.extracting(slice) }
    }
    router.forward(message, reply, position: line.position, to: destination, at: now, phase)
  }

  /// Handles a line after repairing the defects that Maelstrom tolerates.
  private mutating func receiveRepaired(_ line: InputBuffer.Line, of node: Int)
    -> ProtocolViolation?
  {
    let text = RepairedLine.text(of: line.bytes.copy)
    return receive(InputBuffer.Line(bytes: text.bytes, position: line.position), of: node)
  }

  /// Records a protocol violation that is not tied to a message, with the node's unterminated line.
  mutating func record(
    _ kind: ProtocolViolationKind, of node: Int, _ detail: String, behind input: inout InputBuffer
  ) -> ProtocolViolation? {
    record(kind, of: node, detail, unfinished: input.unfinishedLine.bytes)
  }

  /// Records a protocol violation with the start of a line, and mutes the node if the violation requires that.
  mutating func record(
    _ kind: ProtocolViolationKind, of node: Int, _ detail: String = "", unfinished: RawSpan
  ) -> ProtocolViolation? {
    if kind.consequence == .mutesNode { mute(node) }
    return violations.add(
      kind, of: nodes.name(of: node), time: now.nanoseconds, detail: detail,
      line: unfinished.isEmpty ? nil : unfinished)
  }

  /// Records a protocol violation with its line, and mutes the node if the violation requires that.
  private mutating func add(
    _ kind: ProtocolViolationKind, _ detail: String, _ line: InputBuffer.Line, of node: Int
  ) -> ProtocolViolation? {
    if kind.consequence == .mutesNode { mute(node) }
    return violations.add(
      kind, of: nodes.name(of: node), time: now.nanoseconds, detail: detail, line: line.bytes)
  }

  /// Whether the next violation of a kind is retained; the others are only counted.
  private func needsDetail(_ kind: ProtocolViolationKind) -> Bool {
    violations.count(of: kind) < ProtocolViolations.exampleCountMax
  }

  private mutating func deliver(
    _ line: InputBuffer.Line, of node: Int, to slot: Int
  ) -> ProtocolViolation? {
    guard let request = clients[slot].request,
      reply.present.contains(.inReplyTo), !reply.wrong.contains(.inReplyTo),
      reply.inReplyTo == Int64(clients[slot].messageID)
    else {
      return addUnawaitedReply(line, of: node, to: slot)
    }
    traffic[node].replyCount += 1
    awaitedReplyCount += 1
    if request.isLater {
      clients[slot].laterLines?.reply = line.position
    } else {
      clients[slot].lines.reply = line.position
    }
    if reply.kind == .error {
      let request = failedRequest(slot)
      let counted: RequestOutcomes.Failure = failures.addError(
        code: reply.code, text: reply.text, in: line.bytes, request)
      count(.error(reply.code), as: counted, of: slot)
      let isDefinite: Bool = StandardErrorCode(reply.code)?.isDefinite ?? false
      endOperation(slot, outcome: workload.outcome(of: slot, isDefinite: isDefinite))
      becomeIdle(slot)
      return nil
    }
    if !reply.hasForm(of: request.reply) {
      count(.malformedReply, of: slot)
      endOperation(slot, outcome: .info)
      becomeIdle(slot)
      let reason: String =
        needsDetail(.malformedReply)
        ? RefusedReply(line.bytes).reason(reply, expecting: request.reply) : ""
      return add(.malformedReply, reason, line, of: node)
    }
    requests[request.rpc, clients[slot].node].recordSuccess(begun: clients[slot].invokedAt)
    let time = stamp()
    let next = workload.receive(slot, line: line, at: time, violations: &replyViolations)
    let violation = replyViolations.isEmpty ? nil : addReplyViolations(line, of: node)
    if let next {
      clients.endRequest(by: slot)
      makeRequest(next, slot)
    } else {
      endOperation(slot, outcome: .ok)
      becomeIdle(slot)
    }
    return violation
  }

  /// Records the violations that the workload found in a reply.
  private mutating func addReplyViolations(
    _ line: InputBuffer.Line, of node: Int
  ) -> ProtocolViolation? {
    var violation: ProtocolViolation?
    for kind in replyViolations { violation = add(kind, "", line, of: node) ?? violation }
    replyViolations.removeAll(keepingCapacity: true)
    return violation
  }

  private mutating func addUnawaitedReply(
    _ line: InputBuffer.Line, of node: Int, to slot: Int
  ) -> ProtocolViolation? {
    traffic[node].countMessage(at: line.position)
    let request: RequestID = RequestID(client: clients[slot].name, messageID: reply.inReplyTo)
    if reply.present.contains(.inReplyTo), !reply.wrong.contains(.inReplyTo),
      clients.timedOutRequests.remove(request) != nil
    {
      return add(.lateReply, pauseDetail(of: node) ?? "", line, of: node)
    }
    let detail: String = needsDetail(.unexpectedReply) ? unexpectedDetail(slot, line) : ""
    return add(.unexpectedReply, detail, line, of: node)
  }

  /// Names the pause that can have made the current reply of a node late.
  private func pauseDetail(of node: Int) -> String? {
    recentResumption(of: node).map {
      "\(nodes.name(of: node)) was paused until \(Quantity.duration($0.nanoseconds))"
    }
  }

  private func unexpectedDetail(_ slot: Int, _ line: InputBuffer.Line) -> String {
    if clients[slot].isGone { return "its client has timed out" }
    guard clients[slot].request != nil else { return "its client has no outstanding request" }
    return RefusedReply(line.bytes).reason(answering: clients[slot].messageID) ?? ""
  }
}
