import Explaining
import Checking
import Cluster
import NodeServices
import Platform

// Handling of a line from a node. The checks follow Maelstrom's order: is it a message, and do its source and
// destination exist; then, if it goes to a client, is the client waiting for it, is it an error, and is its
// body well-formed.

/// The result of handling a line: its protocol violation, if that is among the first of its kind.
struct TakenLine {
  let fault: ProtocolViolation?
}

extension Load {
  /// Handles the next line that has been read from a node; `nil` if there is none.
  ///
  /// A line borrows its buffer, so it is fetched here. If `Bench` fetched it, the borrow would block access
  /// to the bench's other properties.
  mutating func takeLine(from input: inout InputBuffer, of node: Int) -> TakenLine? {
    guard let read = input.nextLine() else { return nil }
    let position = replySpool.appendLine(read.bytes)
    let line = InputBuffer.Line(bytes: read.bytes, position: Int64(position))
    return TakenLine(fault: take(line, of: node))
  }

  /// Handles one line from a node; the line's position is its position in the spool.
  ///
  /// - Returns: the line's protocol violation, if that is among the first of its kind.
  mutating func take(_ line: InputBuffer.Line, of node: Int) -> ProtocolViolation? {
    let isSampled = secondReading.isDue(byteCount: line.bytes.byteCount)
    let defect = ReplyReader.read(line.bytes, from: nodes, into: &reply, workload.readMember)
    if isSampled, defect == nil {
      secondReading.compare(line.bytes, from: nodes, with: reply, workload.bodyDifference)
    }
    var fault: ProtocolViolation?
    if let defect {
      fault = add(defect.kind, defect.detail, line, of: node)
      if defect.kind == .notUTF8 || defect.kind == .controlCharacter {
        return takeMended(line, of: node) ?? fault
      }
      if defect.kind != .trailingBytes { return fault }
    }
    switch reply.source {
    case .node, .service: break
    case .client(let name) where clients.slot(named: name) != nil: break
    case .client, .stranger: return add(.unknownSource, "", line, of: node)
    }
    if reply.source != .node(node), phase != .initial {
      let isAsked = reply.destination == .node(node)
      let detail = isAsked ? "src and dest stand as in the request: a reply swaps them" : ""
      fault = add(.foreignSource, detail, line, of: node) ?? fault
    }
    options.trace.sent(line.bytes)
    switch reply.destination {
    case .client(let name):
      options.trace.received(line.bytes)
      directMessageCount += 1
      if !phase.isFinal {
        figures.replyCount += 1
        figures.replyByteCount += line.bytes.byteCount + 1
      }
      if let slot = clients.slot(named: name) { return deliver(line, of: node, to: slot) ?? fault }
      if takeInitialization(line, to: name) { return fault }
      // The setup clients exist until the end of the run, but expect no further replies.
      if setupClients.contains(name) { return add(.unexpectedReply, "", line, of: node) }
      guard clients.haveSeen(name: name) else {
        return add(.unknownDestination, "c\(name)", line, of: node)
      }
      if reply.kind == .initOK { return add(.secondInitOK, "", line, of: node) }
      let isOfInit = initializations.contains { $0.client == name }
      let detail = isOfInit ? "c\(name), which sent init alone and has had its answer" : "c\(name)"
      return add(.clientGone, detail, line, of: node)
    case .node(let receiver):
      if phase == .initial {
        noteStrayAnswer(line, of: node)
        if registerPeerMessage(from: node, to: receiver) {
          fault = add(.earlyMessage, "", line, of: node) ?? fault
        }
      }
      traffic[node].countMessage(at: line.position)
      forward(line, defect, to: .node(receiver))
    case .service(let service):
      traffic[node].countMessage(at: line.position)
      forward(line, defect, to: .service(service))
    case .stranger:
      let services = Services.Name.allCases.map(\.rawValue).joined(separator: ", ")
      return add(
        .unknownDestination, "there are nodes, clients and \(services)", line, of: node)
    }
    return fault
  }

  /// Handles a line after repairing the defects that Maelstrom tolerates.
  private mutating func takeMended(_ line: InputBuffer.Line, of node: Int) -> ProtocolViolation? {
    let text = RepairedLine.text(of: line.bytes.copy)
    return take(InputBuffer.Line(bytes: text.bytes, position: line.position), of: node)
  }

  /// Records a protocol violation with its line, and mutes the node if the violation requires that.
  private mutating func add(
    _ kind: ProtocolViolationKind, _ detail: String, _ line: InputBuffer.Line, of node: Int
  ) -> ProtocolViolation? {
    if kind.consequence == .mutesNode { mute(node) }
    return faults.add(
      kind, of: nodes.name(of: node), time: now.nanoseconds, detail: detail, line: line.bytes)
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
      failures.addError(code: reply.code, text: reply.text, in: line.bytes, request)
      let isDefinite: Bool = StandardErrorCode(reply.code)?.isDefinite ?? false
      endOperation(slot, outcome: workload.outcome(slot, isDefinite))
      becomeIdle(slot)
      return nil
    }
    if !reply.hasForm(of: request.reply) {
      endOperation(slot, outcome: .info)
      becomeIdle(slot)
      let reason = RefusedReply(line.bytes).reason(reply, expecting: request.reply)
      return add(.malformedReply, reason, line, of: node)
    }
    let time = stamp()
    let next = workload.take(slot, line, time, &replyFaults)
    let fault = replyFaults.isEmpty ? nil : addReplyFaults(line, of: node)
    if let next {
      clients[slot].request = nil
      outstandingCount -= 1
      makeRequest(next, slot)
    } else {
      endOperation(slot, outcome: .ok)
      becomeIdle(slot)
    }
    return fault
  }

  /// Records the violations that the workload found in a reply.
  private mutating func addReplyFaults(
    _ line: InputBuffer.Line, of node: Int
  ) -> ProtocolViolation? {
    var fault: ProtocolViolation?
    for kind in replyFaults {
      fault = add(kind, workload.detail(kind, requestSpool), line, of: node) ?? fault
    }
    replyFaults.removeAll(keepingCapacity: true)
    return fault
  }

  private mutating func addUnawaitedReply(
    _ line: InputBuffer.Line, of node: Int, to slot: Int
  ) -> ProtocolViolation? {
    traffic[node].countMessage(at: line.position)
    let request: RequestID = RequestID(client: clients[slot].name, messageID: reply.inReplyTo)
    if reply.present.contains(.inReplyTo), !reply.wrong.contains(.inReplyTo),
      timedOutRequests.remove(request) != nil
    {
      return add(.lateReply, "", line, of: node)
    }
    return add(.unexpectedReply, unexpectedDetail(slot, line), line, of: node)
  }

  private func unexpectedDetail(_ slot: Int, _ line: InputBuffer.Line) -> String {
    if clients[slot].isGone { return "its client gave up waiting for it" }
    guard clients[slot].request != nil else { return "its client waits for nothing" }
    return RefusedReply(line.bytes).reason(answering: clients[slot].messageID) ?? ""
  }
}
