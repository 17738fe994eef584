import MKPlatform

// A waiting client takes the first message whose `in_reply_to` is the `msg_id` of its request, and discards all
// others. So the time of the receipt decides which reply is the answer, and the time of the sending does not:
//
//     c1 ─▶ n0  msg_id 1
//     c1 ◀─ n0  in_reply_to 2        discarded; request 1 times out
//     c1 ─▶ n0  msg_id 2
//     c1 ◀─ n0  in_reply_to 2        the answer
//
// A client's file has its events in order. If it has a request, it therefore has every earlier receipt, even in an
// incomplete journal.

/// Matches the replies to clients with their requests.
struct ClientReplies {
  /// A message to a client that has an integer `in_reply_to`.
  struct Reply {
    fileprivate let key: UInt64
    fileprivate let message: Int64
    /// The position of the reply as the client received it, or else as it was sent.
    fileprivate(set) var line: Int64 = 0
    fileprivate(set) var sentAt: Int64?
    fileprivate(set) var receivedAt: Int64?
    let isError: Bool
    let node: NameNumber

    var client: UInt32 { UInt32(key >> 32) }
    /// Its `in_reply_to`.
    var request: Int64 { Int64(Int32(truncatingIfNeeded: key)) }

    fileprivate mutating func record(_ event: JournalEvent, at position: Int64) {
      if receivedAt == nil { line = position }
      if event.isSend { sentAt = event.time } else { receivedAt = event.time }
    }

    /// Whether the client received this reply before another; one without a receipt comes last.
    fileprivate func precedes(_ other: Reply) -> Bool {
      (receivedAt ?? .max, message) < (other.receivedAt ?? .max, other.message)
    }
  }

  /// The replies that are not answers.
  struct Remainder {
    /// Those whose request did not exist when they were received, or never did.
    var unmatched: [Reply] = []
    /// Those to a request that already had its answer.
    var repeated: [Reply] = []
  }

  /// One reply for each client and `in_reply_to`; usually there is no other.
  private var replies: [UInt64: Reply] = [:]
  /// The further replies with the key of one in `replies`, by their message numbers.
  private var duplicates: [Int64: Reply] = [:]

  /// Records the sending or receipt of a reply.
  mutating func record(_ event: JournalEvent, to client: UInt32, request: Int64, at line: Int64) {
    let key: UInt64 = Self.key(client, request)
    let new = Reply(
      key: key, message: event.message, isError: event.type == KnownName.error.number,
      node: event.source)
    func recordIfSame(in reply: inout Reply) -> Bool {
      guard reply.message == event.message else { return false }
      reply.record(event, at: line)
      return true
    }
    if !recordIfSame(in: &replies[key, default: new]) {
      duplicates[event.message, default: new].record(event, at: line)
    }
  }

  /// Moves the answers into the calls, after all events have been recorded.
  mutating func connect(_ calls: inout [[NetJournal.Call]], _ setups: inout [NetJournal.Call])
    -> Remainder
  {
    let duplicates: [Reply] = duplicates.values.sorted(on: \.key)
    self.duplicates = [:]
    var rest = Remainder()
    func connect(_ call: inout NetJournal.Call) {
      let key: UInt64 = Self.key(call.client, call.number)
      guard let first: Reply = replies.removeValue(forKey: key) else { return }
      let start: Int = lowerBound(in: duplicates.indices) { duplicates[$0].key < key }
      let others: ArraySlice<Reply> = duplicates[start...].prefix { $0.key == key }
      guard let answer: Reply = Self.answer(to: call, among: first, others, rest: &rest) else {
        return
      }
      call.answeredAt = answer.sentAt
      call.receivedAt = answer.receivedAt
      call.reply = answer.line
      call.isError = answer.isError
    }
    for worker in calls.indices {
      for index in calls[worker].indices { connect(&calls[worker][index]) }
    }
    for index in setups.indices { connect(&setups[index]) }
    rest.unmatched += replies.values
    rest.unmatched += duplicates.filter { replies[$0.key] != nil }
    return rest
  }

  /// Returns the reply that the client received first after its request, and adds the others to `rest`.
  private static func answer(
    to call: NetJournal.Call, among first: Reply, _ others: ArraySlice<Reply>, rest: inout Remainder
  ) -> Reply? {
    var answer: Reply?
    func consider(_ reply: Reply) {
      if reply.receivedAt ?? .max < call.sentAt {
        rest.unmatched.append(reply)
      } else if let other: Reply = answer, other.precedes(reply) {
        rest.repeated.append(reply)
      } else {
        if let other: Reply = answer { rest.repeated.append(other) }
        answer = reply
      }
    }
    consider(first)
    for reply in others { consider(reply) }
    return answer
  }

  /// Combines a client and a `msg_id` into one key; a client numbers its requests from 1.
  private static func key(_ client: UInt32, _ number: Int64) -> UInt64 {
    UInt64(client) << 32 | UInt64(UInt32(truncatingIfNeeded: number))
  }
}
