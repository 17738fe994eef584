import FastJSONCoding
import Maelstrom
import Testing

@testable import MKChallenges

func json(_ text: String) throws -> RawJSON { try RawJSON(Array(text.utf8)) }

func nestedArrays(_ depth: Int) -> String {
  String(repeating: "[", count: depth) + String(repeating: "]", count: depth)
}

/// The code of the error that a call is answered with; nil if it succeeds.
func errorCode(of call: () throws -> Void) throws -> ErrorCode? {
  do { try call() } catch let error as RPCError { return error.code }
  return nil
}

extension NetworkClient {
  /// Executes a transaction, and returns the steps of the answer.
  @discardableResult
  func transact(_ steps: String, on node: String) throws -> RawJSON {
    try call("txn", ["txn": json(steps)], to: node)["txn"]
  }

  /// Reads a key, which is given as JSON, in a transaction.
  func read(_ key: String, on node: String) throws -> RawJSON {
    try transact(#"[["r",\#(key),null]]"#, on: node).decode([Step].self)[0].value
  }
}

extension Challenge: CustomTestStringConvertible {
  /// The name of a test case.
  public var testDescription: String { name }
}
