import MKPlatform

// Maelstrom records each message twice, when it is sent and when it is received, in one file for each
// thread: a worker's clients, a node's input, its output, or a service. Each file is read once, and only
// the senders, receivers, times and positions of the messages stay in memory.

/// The network messages of a Maelstrom run.
package final class NetJournal {
  /// A client's request and its reply.
  package struct Call {
    package let client: UInt32
    package let node: NameNumber
    package let type: NameNumber
    package let sentAt: Int64
    /// The position of the request.
    package let request: Int64
    /// When the node sent the reply, when the client received it, and its position.
    package var answeredAt: Int64?
    package var receivedAt: Int64?
    package var reply: Int64?
    /// Whether the reply is an error.
    package var isError = false
    /// The `msg_id` of the request.
    package let number: Int64
  }

  /// A message between nodes, or between a node and a service.
  package struct Message {
    package let number: Int64
    /// The sender; for a forwarded request, this is the node and not the client in its `src`.
    package internal(set) var source: NameNumber
    package let destination: NameNumber
    package let line: Int64
    package let sentAt: Int64
    /// When it arrived; `nil` if it never did.
    package var receivedAt: Int64?

    init(_ event: JournalEvent, at line: Int64) {
      number = event.message
      source = event.source
      destination = event.destination
      self.line = line
      sentAt = event.time
    }
  }

  /// A message from a node to a client that matches no request.
  package struct UnmatchedReply {
    package let client: UInt32
    package let node: NameNumber
    /// Its `in_reply_to`, if that is an integer.
    package let request: Int64?
    package let sentAt: Int64
    package let line: Int64
  }

  /// A reply to a request that already had one.
  package struct RepeatedReply {
    package let sentAt: Int64
    package let line: Int64
    /// Its `in_reply_to`.
    package let request: Int32
    let node: NameNumber
  }

  /// The time and the position of a message.
  package typealias SentMessage = (time: Int64, line: Int64)

  private let files: [JournalFile]
  package let names = NameTable()
  /// The requests of each worker's clients, in order, excluding the setup of the nodes.
  package private(set) var calls: [[Call]] = []
  /// The setup requests that precede the load: `init`, and `topology` if the workload has it.
  package private(set) var setups: [Call] = []
  /// The messages to clients that certainly match no request, in the order in which they were sent.
  package private(set) var unmatchedReplies: [UnmatchedReply] = []
  /// The messages between nodes and services, in the order in which they were sent.
  package private(set) var messages: [Message] = []
  /// The last message that each node or service sent.
  package private(set) var lastSent: [NameNumber: SentMessage] = [:]
  /// The repeated replies to each client, in no particular order.
  private var repeatedReplies: [UInt32: [RepeatedReply]] = [:]
  /// The checkers' number of each node that a client has called.
  private var nodeNumbers: [NameNumber: UInt16] = [:]
  /// When the last message of a client was sent.
  package var end: Int64 { calls.compactMap { $0.last?.sentAt }.max() ?? 0 }

  /// How many operations the requests belong to; a commit is part of the poll before it.
  package var operationCount: Int {
    let commit: NameNumber = KnownName.commitOffsets.number
    return calls.lazy.joined().count { $0.type != commit }
  }

  /// The requests, including those of the setup, to which no reply was sent.
  package var unansweredCalls: [Call] {
    ([setups] + calls).joined().filter { $0.answeredAt == nil }
  }

  /// Whether the journal lacks the receipt of an answer to a request of the load.
  package var hasAnswersWithoutReceipt: Bool {
    calls.joined().contains { $0.reply != nil && $0.receivedAt == nil }
  }

  /// The senders and receivers of `messages`, in ascending order.
  package var peerNames: [NameNumber] {
    Set(messages.map(\.source) + messages.map(\.destination)).sorted(on: \.self)
  }

  /// The journal's time at the start of the run, once that is known.
  package internal(set) var clock: Int64 = 0

  /// Whether the journal has every message of the run.
  ///
  /// Only then does a missing message prove anything.
  package private(set) var isComplete: Bool = true
  /// The files that cannot be read to their end, a sentence each.
  package private(set) var problems: [String] = []

  /// A journal of this size takes about a second to read.
  private static let largeByteCount: Int = 50_000_000

  /// Reads the journal in a directory; the journal is empty if there is no such directory.
  package init(folder: String?, reportProgress: TextFile.ProgressHandler? = nil) {
    let numbers: [Int] = (folder.map(StoreFile.names) ?? []).compactMap { name in
      name.hasSuffix(".fressian") ? Int(name.dropLast(".fressian".count)) : nil
    }
    var files: [JournalFile] = []
    for number in numbers.sorted() {
      let path: String = "\(folder ?? "")/\(number).fressian"
      do throws(SystemError) {
        files.append(try JournalFile(path, names))
      } catch {
        problems.append(
          "\(PrintableText.of(path)) cannot be read: \(SystemError.text(of: error.number)).")
      }
    }
    self.files = files
    let byteCount: Int = files.reduce(0) { $0 + $1.byteCount }
    if byteCount >= Self.largeByteCount {
      reportProgress?("reading \(PrintableText.of(folder ?? "")): \(byteCount / 1_000_000) MB")
    }
    read()
  }

  // MARK: Reading

  private func read() {
    var replies = ClientReplies()
    var receipts: [(number: Int64, time: Int64)] = []
    // The receipts of messages with a client's `src`, which are needed only if a node has sent any of those.
    var requestReceipts: [(number: Int64, time: Int64)] = []
    var forwarded = ForwardedMessages()
    var clients: [UInt32?] = []
    var eventCount: Int64 = 0
    var lastEventID: Int64 = -1
    for (index, file) in files.enumerated() {
      var requests: [Call] = []
      forwarded.beginFile(index)
      file.forEachEvent { event, offset in
        let line = Int64(index) << Self.offsetBitCount | Int64(offset)
        eventCount += 1
        lastEventID = max(lastEventID, event.id)
        if let client: UInt32 = client(event.destination, cache: &clients) {
          forwarded.record(toClient: event)
          if event.isSend { recordSend((event.time, line), by: event.source) }
          guard let request = event.inReplyTo else {
            if event.isSend {
              unmatchedReplies.append(
                UnmatchedReply(
                  client: client, node: event.source, request: nil, sentAt: event.time, line: line))
            }
            return
          }
          replies.record(event, to: client, request: request, at: line)
        } else if let client: UInt32 = client(event.source, cache: &clients) {
          guard event.isSend else { return requestReceipts.append((event.message, event.time)) }
          forwarded.record(fromClient: event, at: line)
          guard let type = event.type else { return }
          let call = Call(
            client: client, node: event.destination, type: type, sentAt: event.time,
            request: line, number: event.number ?? 0)
          if type == KnownName.`init`.number || type == KnownName.topology.number {
            setups.append(call)
          } else {
            requests.append(call)
          }
        } else if event.isSend {
          add(Message(event, at: line))
        } else {
          receipts.append((event.message, event.time))
        }
      }
      if file.isTorn || file.byteCount == 0 { isComplete = false }
      if let offset: Int = file.errorOffset {
        problems.append(
          "\(PrintableText.of(file.path)) is damaged at byte \(offset); its later messages are missing."
        )
      }
      if !requests.isEmpty { calls.append(requests) }
    }
    if eventCount == 0 || lastEventID != eventCount - 1 || !problems.isEmpty { isComplete = false }
    let forwardedMessages: [Message] = forwarded.messages
    if !forwardedMessages.isEmpty {
      moveFromCalls(forwardedMessages)
      receipts += requestReceipts
    }
    connect(&replies)
    connect(receipts)
    let nodes: [NameNumber] = Set(calls.lazy.joined().map(\.node)).sorted(on: \.self)
    let numbers: [UInt16] = Self.numbers(ofNodes: nodes.map { names.text(of: $0) })
    for (node, number) in zip(nodes, numbers) { nodeNumbers[node] = number }
  }

  private func add(_ message: Message) {
    recordSend((message.sentAt, message.line), by: message.source)
    messages.append(message)
  }

  /// Turns the calls that nodes have sent into messages of those nodes.
  private func moveFromCalls(_ forwarded: [Message]) {
    let lines: Set<Int64> = Set(forwarded.lazy.map(\.line))
    setups.removeAll { lines.contains($0.request) }
    for worker in calls.indices { calls[worker].removeAll { lines.contains($0.request) } }
    calls.removeAll(where: \.isEmpty)
    for message in forwarded { add(message) }
  }

  private func connect(_ replies: inout ClientReplies) {
    let rest: ClientReplies.Remainder = replies.connect(&calls, &setups)
    for reply in rest.repeated {
      guard let time: Int64 = reply.sentAt else { continue }
      repeatedReplies[reply.client, default: []].append(
        RepeatedReply(
          sentAt: time, line: reply.line, request: Int32(reply.request), node: reply.node))
    }
    // A client's file has each request before the receipt of its reply. Without that receipt, the request may merely
    // be missing.
    for reply in rest.unmatched where isComplete || reply.receivedAt != nil {
      guard let time: Int64 = reply.sentAt else { continue }
      unmatchedReplies.append(
        UnmatchedReply(
          client: reply.client, node: reply.node, request: reply.request, sentAt: time,
          line: reply.line))
    }
    unmatchedReplies = unmatchedReplies.sorted(on: \.sentAt)
  }

  private func connect(_ receipts: [(number: Int64, time: Int64)]) {
    let receipts = receipts.sorted(on: \.number)
    messages = messages.sorted(on: \.number)
    var next = 0
    for index in messages.indices {
      while next < receipts.count, receipts[next].number < messages[index].number { next += 1 }
      if next < receipts.count, receipts[next].number == messages[index].number {
        messages[index].receivedAt = receipts[next].time
      }
    }
  }

  private func recordSend(_ message: SentMessage, by sender: NameNumber) {
    if message.time > lastSent[sender]?.time ?? .min { lastSent[sender] = message }
  }

  // MARK: Names

  /// Looks up the number of a client; `cache` has the result for each name, by its number.
  private func client(_ name: NameNumber, cache: inout [UInt32?]) -> UInt32? {
    while cache.count <= Int(name) {
      cache.append(Self.client(named: names[NameNumber(cache.count)]))
    }
    return cache[Int(name)]
  }

  /// The checkers have tables that are as long as the highest client number.
  private static let clientCountMax: UInt32 = 1 << 24

  /// Returns 7 for `c7`, and `nil` for the name of a node or a service.
  package static func client(named name: [UInt8]) -> UInt32? {
    guard name.first == UInt8(ascii: "c") else { return nil }
    return UInt32(String(decoding: name.dropFirst(), as: UTF8.self))
      .flatMap { $0 < clientCountMax ? $0 : nil }
  }

  /// Returns the checkers' number for a node that a client has called.
  package func nodeNumber(_ name: NameNumber) -> UInt16 { nodeNumbers[name] ?? 0 }

  /// Returns a distinct number for each name: 3 for `n3` if all names have that form, and otherwise its index.
  static func numbers(ofNodes names: [String]) -> [UInt16] {
    let numbers: [UInt16] = names.compactMap { name in
      UInt16(name.dropFirst()).flatMap { $0 < 1000 && name == "n\($0)" ? $0 : nil }
    }
    return numbers.count == names.count ? numbers : names.indices.map { UInt16(clamping: $0) }
  }

  /// The low bits of a line's position are its byte offset in its file; the high bits are the file's index.
  private static let offsetBitCount = 44
}

extension NetJournal {
  /// Returns the last message that a node sent before a time of the journal.
  ///
  /// - Complexity: O(n) in the messages of the run.
  package func lastMessage(of node: NameNumber, before end: Int64) -> SentMessage? {
    var last: SentMessage?
    func consider(_ time: Int64?, _ line: Int64?) {
      if let time, let line, time < end, time > last?.time ?? .min { last = (time, line) }
    }
    for call in ([setups] + calls).joined() where call.node == node {
      consider(call.answeredAt, call.reply)
    }
    for reply in repeatedReplies.values.joined() where reply.node == node {
      consider(reply.sentAt, reply.line)
    }
    for reply in unmatchedReplies where reply.node == node { consider(reply.sentAt, reply.line) }
    for message in messages where message.source == node { consider(message.sentAt, message.line) }
    return last
  }

  /// Returns the first repeated reply to a client's earlier requests that was sent within some time after a call.
  ///
  /// - Complexity: O(n) in the repeated replies to that client. A report has few examples, so sorting would cost more.
  package func repeatedReply(after call: Call, within nanoseconds: Int64) -> RepeatedReply? {
    repeatedReplies[call.client]?.lazy
      .filter { $0.request < call.number && (0..<nanoseconds).contains($0.sentAt - call.sentAt) }
      .min { $0.sentAt < $1.sentAt }
  }

  /// The message at a position, such as that of a call's request or reply, as a line of JSON.
  package func line(at position: Int64) -> [UInt8]? {
    location(position).flatMap { $0.file.line(at: $0.offset) }
  }

  /// The time of the event at a position, in nanoseconds from the start of the run.
  package func time(at position: Int64) -> Int64? { event(at: position).map { $0.time - clock } }

  package func event(at position: Int64) -> JournalEvent? {
    location(position).flatMap { $0.file.event(at: $0.offset) }
  }

  private func location(_ position: Int64) -> (file: JournalFile, offset: Int)? {
    let file = Int(position >> Self.offsetBitCount)
    guard position >= 0, files.indices.contains(file) else { return nil }
    return (files[file], Int(position & ((1 << Self.offsetBitCount) - 1)))
  }
}
