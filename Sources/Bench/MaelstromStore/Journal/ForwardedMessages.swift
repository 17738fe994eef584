// A node may pass a request on without changing its `src`. It may change the type and the `msg_id`, so the
// content of a message does not show who sent it, but its file does:
//
//     a worker's thread        c4 ─▶ n1  send        the first message with this `src`: a request
//     n1's output              c4 ─▶ n0  send        in another file: a message of n1
//     n0's output              n0 ─▶ c4  send_ok
//
// A client runs on one thread, so all its requests are in the file that has its first one. It is not enough that a
// file has a node's output, because Maelstrom can reuse that thread for a client.

/// Finds the messages that nodes have sent with a client's name as `src`.
struct ForwardedMessages {
  /// A message with a client's `src` that a node may have sent.
  private struct Candidate {
    let message: NetJournal.Message
    let file: Int
    /// The node whose output the file's thread was reading, if that is known.
    let node: NameNumber?
  }

  private var candidates: [Candidate] = []
  /// The earliest message with each client's `src`.
  private var firstRequests: [NameNumber: Candidate] = [:]
  /// The index of the current file.
  private var file: Int = 0
  /// The last node that has sent `init_ok` in the current file.
  private var node: NameNumber?
  /// The last client that has received a message in the current file, and therefore runs on its thread.
  private var client: NameNumber?

  mutating func beginFile(_ index: Int) { (file, node, client) = (index, nil, nil) }

  /// Records the sending or receipt of a message whose `dest` is a client.
  mutating func record(toClient event: JournalEvent) {
    if !event.isSend {
      client = event.destination
    } else if event.type == KnownName.initOK.number {
      node = event.source
    }
  }

  /// Records the sending of a message whose `src` is a client.
  mutating func record(fromClient event: JournalEvent, at line: Int64) {
    guard event.source != client else { return }
    let candidate = Candidate(message: NetJournal.Message(event, at: line), file: file, node: node)
    candidates.append(candidate)
    if event.time < firstRequests[event.source]?.message.sentAt ?? .max {
      firstRequests[event.source] = candidate
    }
  }

  /// The messages that nodes have sent, each with its node as the source.
  ///
  /// A node that has not sent `init_ok` is assumed to be the one that the client calls.
  var messages: [NetJournal.Message] {
    candidates.compactMap { candidate in
      var message: NetJournal.Message = candidate.message
      guard let first: Candidate = firstRequests[message.source], first.file != candidate.file
      else { return nil }
      message.source = candidate.node ?? first.message.destination
      return message
    }
  }
}
