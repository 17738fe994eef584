/// Maelstrom's names for error codes (`doc/protocol.md` § Errors).
package enum ErrorName {
  /// The name of a code; `nil` if Maelstrom has none for it.
  package static func of(_ code: Int64) -> String? {
    switch code {
    case 0: "timeout"
    case 1: "node-not-found"
    case 10: "not-supported"
    case 11: "temporarily-unavailable"
    case 12: "malformed-request"
    case 13: "crash"
    case 14: "abort"
    case 20: "key-does-not-exist"
    case 21: "key-already-exists"
    case 22: "precondition-failed"
    case 30: "txn-conflict"
    default: nil
    }
  }
}
