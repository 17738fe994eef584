import FastJSONCoding
import Maelstrom

/// The txn-list-append workload: transactions that append to lists and read them, strictly serializable.
///
/// Every transaction takes effect at one moment between its request and its answer, as if there were one
/// copy of the lists. That cannot be had where a node hears no majority: there a transaction is refused
/// with error 11 when no node can serve it, and has then done nothing. How the nodes come to agree is Raft's
/// affair: `RaftServer<ListTransactions>`.
struct ListTransactions: StateMachine {
  typealias Request = [Step]

  static let requestTypes = ["txn"]
  static let patience = Duration.milliseconds(4_200)

  private var lists: [JSONIdentity: RawJSONArray] = [:]

  static func request(_ message: Message) throws(RPCError) -> [Step] {
    let steps = try [Step](of: message)
    guard !steps.contains(where: { $0.function == .write }) else {
      throw RPCError(.notSupported, "lists are appended to, not written")
    }
    return steps
  }

  static func isRead(_ steps: [Step]) -> Bool { steps.allSatisfy { $0.function == .read } }

  mutating func execute(_ steps: [Step]) throws(RPCError) -> Body {
    let keys = steps.map { JSONIdentity($0.key) }
    try steps.requireShortAnswer(keys) { lists[$0]?.byteCount ?? 0 }
    var steps = steps
    for (index, key) in keys.enumerated() {
      if steps[index].function == .append {
        lists[key, default: RawJSONArray()].append(steps[index].value)
      } else {
        steps[index].value = lists[key]?.value ?? .null
      }
    }
    return steps.answer
  }
}
