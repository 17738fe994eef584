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

  /// The code of an error reply, if the history gives it.
  ///
  /// `{:type :rpc-error, :code 14, …}` has the code itself. `[:abort "text"]` has only its name, which is
  /// `:unknown` unless Maelstrom defines the code.
  package var code: Int64? {
    let hasOnlyName: Bool = bytes.first == UInt8(ascii: "[")
    let marker: String = hasOnlyName ? "[:" : ":code "
    guard kind == .errorReply,
      let start: Int = bytes.indices.first(where: { bytes[$0...].starts(with: marker.utf8) })
    else { return nil }
    let word: ArraySlice<UInt8> = bytes[(start + marker.utf8.count)...].prefix {
      !" ,]}".utf8.contains($0)
    }
    guard hasOnlyName else { return Int64(String(decoding: word, as: UTF8.self)) }
    return StandardErrorCode.allCases.first { word.elementsEqual($0.name.utf8) }?.rawValue
  }
}
