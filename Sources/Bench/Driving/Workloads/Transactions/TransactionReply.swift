import FastJSON
import Foundation

/// The body of a `txn_ok`: the steps of the transaction, with the values that were read.
struct TransactionReply: ReplyBody {
  struct Step: Equatable {
    let isWrite: Bool
    /// The key; `nil` if it is not an integer.
    let key: Int64?
    /// What was written or read, as a range of `values`: one value, or those of a list.
    var values: Range<Int>
    /// Whether a list was read, and not null.
    var isList = false
  }

  var format: ReplyFormat { ReplyFormat([.txnOK], [(.txn, "txn")]) }

  /// Whether keys hold lists rather than single values.
  let hasLists: Bool
  var steps: [Step] = []
  var values: [WireNumber] = []

  /// The name of a write on the wire.
  var writeName: StaticString { hasLists ? "append" : "w" }

  func difference(from body: [String: Any], in text: [UInt8], right: ReplyFields) -> String? {
    guard right.contains(.txn) else { return nil }
    let theirs = body["txn"] as? [[Any]] ?? []
    guard theirs.count == steps.count else { return "the length of txn" }
    for (step, other) in zip(steps, theirs) {
      let name = step.isWrite ? "\(writeName)" : "r"
      let list = step.isList ? other[2] as? [Any] ?? [] : [other[2]]
      // Foundation also converts 1.0 and true to integers.
      guard other[0] as? String == name, step.key == nil || other[1] as? Int64 == step.key,
        list.count == step.values.count,
        zip(values[step.values], list).allSatisfy({ $0.isEqual(to: $1, in: text) })
      else { return "a step of txn" }
    }
    return nil
  }
}
