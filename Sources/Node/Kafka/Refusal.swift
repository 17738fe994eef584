import NodeServices
import FastJSON

/// Why a request is answered with an error, and what the answer says.
///
/// All of these are definite errors (Maelstrom, `doc/protocol.md`, § Errors): a client that receives
/// one may be sure that nothing was done.
enum Refusal: Error {
  /// The line is no JSON text; nothing in it was acted on.
  case invalidJSON(JSONError)
  /// A field that the request needs is not there.
  case missing(Field)
  /// A field is there, with a value of the wrong kind.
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
  /// Too many records wait above the high watermark.
  case tooManyWait
  /// A record would not fit into a message to another node.
  case tooLargeToReplicate
  /// The key of a commit would not fit into a message to another node.
  case keyTooLongToReplicate
  case noOffsetLeft
  /// The node is getting its own records back from its peers.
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
    case .unknownType: .notSupported
    case .notInitialized, .memoryLimit, .tooManyWait, .noOffsetLeft, .recovering, .conflicted:
      .temporarilyUnavailable
    }
  }
}

extension Refusal.Field {
  /// What its value must be.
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
  /// Emits the text of the answer, a string that names the field and what was expected of it.
  func emitText(into emitter: inout JSONEmitter, of text: RawSpan) {
    switch self {
    case .invalidJSON(let error):
      emitter.quoted("the line is not valid JSON: \(error.description)")
    case .missing(let field):
      emitter.quoted("the field \"\(field.rawValue)\" is missing; expected \(field.expectation)")
    case .wrongType(let field):
      emitter.quoted("the field \"\(field.rawValue)\" must be \(field.expectation)")
    case .unknownType(let name):
      // The name is the contents of a string and so already in the form in which it is sent.
      emitter.literal("\"unknown request type ")
      if name.count <= Self.shownTypeByteCountMax {
        emitter.literal("\\\"")
        emitter.literal(text.extracting(name))
        emitter.literal("\\\"")
      }
      emitter.literal("\"")
    case .notInitialized:
      emitter.quoted("the node has not been initialized; send \"init\" first")
    case .notAMember:
      emitter.quoted("\"node_id\" must be one of \"node_ids\"")
    case .lineLimitTooLow(let minimum):
      emitter.quoted("these nodes need a --max-line-bytes of at least \(minimum)")
    case .memoryLimit:
      emitter.quoted("the logs have reached their memory limit, --max-log-bytes")
    case .keyTooLongToReplicate:
      emitter.quoted("a key is too long to be passed on to other nodes")
    case .recovering:
      emitter.quoted("the node has lost its data and is fetching its records from the other nodes")
    case .conflicted:
      emitter.quoted(
        "the node has lost its data and assigned offsets twice, so it has stopped serving")
    case .tooManyWait:
      emitter.quoted("too many records wait for other nodes, which do not answer")
    case .tooLargeToReplicate:
      emitter.quoted("\"msg\" is too long or too deep to be passed on to other nodes")
    case .noOffsetLeft:
      emitter.quoted("the node has no offset left to give for this key")
    }
  }

  /// Longer names are left out of the answer; they cannot be cut without cutting an escape.
  private static let shownTypeByteCountMax = 64
}
