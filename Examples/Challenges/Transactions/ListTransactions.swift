import FastJSONCoding
import Maelstrom

/// The txn-list-append workload: transactions that append to lists and read them, strictly serializable.
///
/// Every transaction takes effect atomically between its request and its reply. That is impossible
/// on a node that cannot reach a majority; such a node refuses the transaction with error 11,
/// without effect. `RaftServer<ListTransactions>` replicates the lists.
struct ListTransactions: StateMachine {
  typealias Request = [Step]

  static let requestTypes = ["txn"]
  static let leaderTimeout = Duration.milliseconds(4_200)

  private var lists: [JSONIdentity: RawJSONArray] = [:]

  static func request(_ message: Message) throws(RPCError) -> [Step] {
    let steps = try [Step](of: message)
    guard !steps.contains(where: { $0.function == .write }) else {
      throw RPCError(.notSupported, "lists support append, not write")
    }
    return steps
  }

  static func isRead(_ steps: [Step]) -> Bool { steps.allSatisfy { $0.function == .read } }

  mutating func execute(_ steps: [Step]) throws(RPCError) -> Body {
    let keys = steps.map { JSONIdentity($0.key) }
    try steps.requireShortReply(keys) { lists[$0]?.byteCount ?? 0 }
    var steps = steps
    for (index, key) in keys.enumerated() {
      if steps[index].function == .append {
        lists[key, default: RawJSONArray()].append(steps[index].value)
      } else {
        steps[index].value = lists[key]?.value ?? .null
      }
    }
    return steps.reply
  }
}
