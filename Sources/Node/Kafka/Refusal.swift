import FastJSON
import MKNodeServices

/// The reason for an error reply.
///
/// All of these are definite errors (Maelstrom, `doc/protocol.md`, § Errors): the request has had no effect.
enum Refusal: Error {
  /// The line is not valid JSON.
  case invalidJSON(JSONError)
  /// The line has more bytes than `--max-line-bytes`.
  case lineTooLong(limit: Int)
  /// A poll, a commit or a list names more keys than `MemoryBudget` allows.
  case tooManyKeys(limit: Int)
  /// `init` names more nodes than `MemoryBudget` allows.
  case tooManyNodes(limit: Int)
  /// A required field is missing.
  case missing(Field)
  /// A field has a value of the wrong type.
  case wrongType(Field)
  /// `type` names no request that this node serves; the slice is that name, still escaped.
  case unknownType(JSONSlice)
  /// A request came before `init`.
  case notInitialized
  /// The `node_id` of `init` is not among its `node_ids`.
  case notAMember
  /// `init` names several nodes, and the line limit is below what their messages need.
  case lineLimitTooLow(minimum: Int)
  /// A record or a new key does not fit within `--max-log-bytes`.
  case memoryLimit
  /// The node has accepted as much as it may before its peers acknowledge it.
  case allowanceUsedUp
  /// Too many records wait above the high watermark.
  case backlogFull
  /// A record would not fit into a message to another node.
  case tooLargeToReplicate
  /// The key of a commit would not fit into a message to another node.
  case keyTooLongToReplicate
  case noOffsetLeft
  /// The node has lost data and is fetching it from its peers.
  case recovering
  /// The node has contradicted an earlier incarnation.
  case conflicted

  /// The fields that can be missing or of the wrong kind, by their names on the wire.
  enum Field: String {
    case dest, body, type, key, offsets, keys
    case messageID = "msg_id"
    case nodeID = "node_id"
    case nodeIDs = "node_ids"
    case message = "msg"
  }

  var code: StandardErrorCode {
    switch self {
    case .invalidJSON, .missing, .wrongType, .notAMember, .lineLimitTooLow, .tooLargeToReplicate,
      .keyTooLongToReplicate:
      .malformedRequest
    case .lineTooLong, .tooManyKeys, .tooManyNodes: .malformedRequest
    case .unknownType: .notSupported
    case .notInitialized, .memoryLimit, .allowanceUsedUp, .backlogFull, .noOffsetLeft, .recovering,
      .conflicted:
      .temporarilyUnavailable
    }
  }
}

extension Refusal.Field {
  /// A description of the expected value.
  var expectation: StaticString {
    switch self {
    case .dest, .type, .key: "a string"
    case .nodeID: "a string that is not empty"
    case .body: "an object"
    case .messageID: "an integer of 64 bits"
    case .nodeIDs, .keys: "an array of strings"
    case .message: "a value"
    case .offsets: "an object with integers of 64 bits"
    }
  }
}

extension Refusal {
  /// Emits the `text` of the error reply.
  func emitText(into emitter: inout JSONEmitter, of text: RawSpan) {
    guard case .unknownType(let name) = self, name.count <= Self.quotedTypeByteCountMax else {
      return emitter.quoted(message)
    }
    // The name comes from a JSON string, so it is already escaped.
    emitter.literal("\"unknown request type \\\"")
    emitter.literal(text.extracting(name))
    emitter.literal("\\\"\"")
  }

  /// The reason in words.
  var message: String {
    switch self {
    case .invalidJSON(let error): "the line is not valid JSON: \(error.description)"
    case .lineTooLong(let limit): "the line is longer than the \(limit) bytes of --max-line-bytes"
    case .tooManyKeys(let limit):
      "the request has more than \(limit) keys, the most that the memory limit of the process allows"
    case .tooManyNodes(let limit):
      "\"node_ids\" has more than \(limit) names, the most that the memory limit of the process allows"
    case .missing(let field):
      "the field \"\(field.rawValue)\" is missing; expected \(field.expectation)"
    case .wrongType(let field): "the field \"\(field.rawValue)\" must be \(field.expectation)"
    case .unknownType: "unknown request type"
    case .notInitialized: "the node has not been initialized; send \"init\" first"
    case .notAMember: "\"node_id\" must be one of \"node_ids\""
    case .lineLimitTooLow(let minimum): "these nodes need a --max-line-bytes of at least \(minimum)"
    case .memoryLimit: "the logs have reached their memory limit, --max-log-bytes"
    case .allowanceUsedUp:
      "the data that other nodes have not acknowledged has reached its share of --max-log-bytes"
    case .keyTooLongToReplicate: "a key is too long to be passed on to other nodes"
    case .recovering: "the node has lost its data and is fetching its records from the other nodes"
    case .conflicted:
      "the node has lost its data and assigned offsets twice, so it has stopped serving"
    case .backlogFull: "too many records wait for other nodes, which do not answer"
    case .tooLargeToReplicate: "\"msg\" is too long or too deep to be passed on to other nodes"
    case .noOffsetLeft: "the node has no offset left to give for this key"
    }
  }

  /// Longer names are omitted from the reply, because truncating them could split an escape.
  private static let quotedTypeByteCountMax = 64
}
