import MKNodeServices
import MKPlatform

/// The reason why an operation did not succeed, from its `:error` in the history.
package struct OperationError {
  package enum Kind: UInt8 {
    case timeout
    /// The reply did not match Maelstrom's schema.
    case malformedReply
    /// The node replied with an error.
    case errorReply
    /// No client could be opened, so nothing was sent.
    case noClient
    case other
  }

  package let kind: Kind
  /// The error as EDN, or as plain text in `jepsen.log`.
  package let bytes: [UInt8]

  init(_ error: RawSpan) {
    let bytes: [UInt8] = error.copy
    // A string has quotes in history.edn, and none in jepsen.log.
    let start: ArraySlice<UInt8> = bytes.dropFirst(bytes.first == UInt8(ascii: "\"") ? 1 : 0)
    let prefixes: [(prefix: String, kind: Kind)] = [
      (":net-timeout", .timeout), ("[:no-client", .noClient), ("[:", .errorReply),
      ("indeterminate: Client read timeout", .timeout),
      ("indeterminate: Malformed RPC response", .malformedReply),
      ("indeterminate: throw+: {:type :rpc-error", .errorReply),
    ]
    self.bytes = bytes
    kind = prefixes.first { start.starts(with: $0.prefix.utf8) }?.kind ?? .other
  }

  /// The code of an error reply; `nil` unless Maelstrom defines it, because the history has only its name.
  ///
  /// The name stands in `[:abort "text"]`, or in `{:type :rpc-error, …, :name :abort, …}`.
  package var code: StandardErrorCode? {
    let marker: String = bytes.first == UInt8(ascii: "[") ? "[:" : ":name :"
    guard kind == .errorReply,
      let start: Int = bytes.indices.first(where: { bytes[$0...].starts(with: marker.utf8) })
    else { return nil }
    let name: ArraySlice<UInt8> = bytes[(start + marker.utf8.count)...].prefix {
      !" ,]}".utf8.contains($0)
    }
    return StandardErrorCode.allCases.first { name.elementsEqual($0.name.utf8) }
  }
}
