import FastJSON
import MKPlatform

/// The steps of a transaction, with the values that were read.
///
/// This is the only parser of steps. It also reads those of requests, in replays and in Maelstrom's
/// histories.
struct TransactionReply: ReplyBody {
  struct Key {
    /// The key, if it is an integer or a string that holds one.
    let number: Int64?
    let slice: JSONSlice
    var isInteger: Bool = true
  }

  struct Step {
    let isWrite: Bool
    let key: Key
    /// What was written or read, as a range of `values`: one value, or those of a list.
    var values: Range<Int>
    /// Whether a list was read, and not null.
    var isList: Bool = false
  }

  /// Whether keys hold lists rather than single values.
  var hasLists: Bool = false
  var steps: [Step] = []
  var values: [WireNumber] = []

  func differs(_ role: MemberRole, from other: Any?, in line: [UInt8]) -> Bool {
    !steps.elementsEqual(other as? [[Any]] ?? []) { step, other in
      let list: [Any] = step.isList ? other[2] as? [Any] ?? [] : [other[2]]
      // Foundation also converts 1.0 and true to integers.
      return other[0] as? String == (step.isWrite ? hasLists ? "append" : "w" : "r")
        && (!step.key.isInteger || other[1] as? Int64 == step.key.number)
        && values[step.values].elementsEqual(list) { $0.isEqual(to: $1, in: line) }
    }
  }
}

extension MemberRole {
  /// Whether a value is a nonempty list of steps in which exactly the values of reads are null.
  package func isRequestedTransaction(_ text: RawSpan) -> Bool {
    var transaction: TransactionReply = TransactionReply()
    return transaction.read(self, of: text) && !transaction.steps.isEmpty
      && transaction.steps.allSatisfy { step in
        !step.isList && WireNumber(of: step.key.slice, in: text) != .null
          && step.isWrite == (transaction.values[step.values.lowerBound] != .null)
      }
  }
}
