import Cluster
import FastJSON
import NodeServices

/// The fields of one line from a node, whether or not they match the request.
///
/// One value is reused for every line. The workload-specific members of a body are in a `ReplyBody`.
struct ReadReply {
  let format: ReplyFormat
  var source = Party.stranger
  var destination = Party.stranger
  /// The location of the body's `type`, without its quotes; `nil` if it has none.
  var type: JSONSlice?
  /// Whether the message has a body and no `id`; usually only the network adds an `id`.
  var hasUsualEnvelope = true
  var kind = ReplyKind.other
  /// The fields that are present.
  var present: ReplyFields = []
  /// The fields that are present with a malformed value.
  var wrong: ReplyFields = []
  var inReplyTo: Int64 = 0
  /// An error's code; `nil` if it is not an integer.
  var code: Int64?
  /// The location of an error's text; `nil` if it has none.
  var text: JSONSlice?
  /// The number of lines to clients that missed the fast path.
  var missedGuessCount = 0

  init(_ format: ReplyFormat) { self.format = format }

  mutating func reset() {
    source = .stranger
    destination = .stranger
    hasUsualEnvelope = true
    resetBody()
  }

  mutating func resetBody() {
    kind = .other
    type = nil
    present = []
    wrong = []
    inReplyTo = 0
    code = nil
    text = nil
  }

  /// Records a field; if a name is repeated, the last occurrence counts.
  mutating func note(_ field: ReplyFields, isRight: Bool) {
    present.insert(field)
    if isRight { wrong.remove(field) } else { wrong.insert(field) }
  }

  /// Whether a field is present and well-formed.
  func hasRight(_ field: ReplyFields) -> Bool { present.contains(field) && !wrong.contains(field) }

  /// Whether Maelstrom's schema accepts the body as a reply of this kind; `RefusedReply.reason` explains why
  /// not.
  ///
  /// In the schemas of `maelstrom.workload` each reply has its own fields and `in_reply_to`, may
  /// have `msg_id`, and nothing else.
  func hasForm(of expected: ReplyKind) -> Bool {
    guard kind == expected else { return false }
    // Maelstrom checks only the type of an init_ok.
    if expected == .initOK { return true }
    let own = expected.fields.union([.type, .inReplyTo])
    return present.subtracting(.messageID) == own && wrong.isEmpty
  }
}

extension Party {
  /// The party's endpoint in the network; `nil` for an unknown name.
  var endpoint: Endpoint? {
    switch self {
    case .client(let name): .client(name)
    case .node(let node): .node(node)
    case .service(let service): .service(service)
    case .stranger: nil
    }
  }
}

/// A name in `src` or `dest`.
enum Party: Equatable {
  /// A name of the form c7.
  case client(Int)
  /// A node under test, by its number.
  case node(Int)
  /// One of Maelstrom's key-value services or its timestamp oracle.
  case service(Services.Name)
  case stranger
}

/// The schema of a workload's replies.
struct ReplyFormat: Sendable {
  /// The reply types, including `error` and `init_ok`, which all workloads have.
  let kinds: [ReplyKind]
  /// The workload's own fields, with their names.
  let fieldNames: [(ReplyFields, String)]
  /// Whether the value of a `read_ok` is a list.
  let hasLists: Bool

  init(_ kinds: [ReplyKind], _ fieldNames: [(ReplyFields, String)], hasLists: Bool = false) {
    self.kinds = kinds + [.error, .initOK]
    self.fieldNames = fieldNames
    self.hasLists = hasLists
  }
}

/// The `type` of a reply's body.
enum ReplyKind: WireName {
  case initOK = "init_ok", error = "error"
  case echoOK = "echo_ok"
  case generateOK = "generate_ok"
  case topologyOK = "topology_ok", broadcastOK = "broadcast_ok"
  case addOK = "add_ok", readOK = "read_ok", writeOK = "write_ok", casOK = "cas_ok"
  case sendOK = "send_ok", pollOK = "poll_ok"
  case commitOffsetsOK = "commit_offsets_ok", listCommittedOffsetsOK = "list_committed_offsets_ok"
  case txnOK = "txn_ok"
  /// Any type that the workload does not define.
  case other = "another"

  /// The `type` on the wire.
  var wireName: StaticString { rawValue.text }

  /// The fields that such a reply must have beside `type` and `in_reply_to`.
  var fields: ReplyFields {
    switch self {
    case .echoOK, .generateOK, .readOK: .value
    case .sendOK: .offset
    case .pollOK: .messages
    case .listCommittedOffsetsOK: .offsets
    case .txnOK: .txn
    case .initOK, .error, .topologyOK, .broadcastOK, .addOK, .writeOK, .casOK, .commitOffsetsOK,
      .other:
      []
    }
  }
}

/// The `type` of a body on the wire, as the raw value of a kind.
struct WireName: ExpressibleByStringLiteral, Equatable {
  let text: StaticString

  init(stringLiteral text: StaticString) { self.text = text }

  static func == (left: WireName, right: WireName) -> Bool { "\(left.text)" == "\(right.text)" }
}

/// The fields that a body can have; `other` is any field that the protocol does not define.
struct ReplyFields: OptionSet, Equatable {
  let rawValue: UInt16

  static let type = ReplyFields(rawValue: 1)
  static let inReplyTo = ReplyFields(rawValue: 2)
  static let messageID = ReplyFields(rawValue: 4)
  static let code = ReplyFields(rawValue: 8)
  static let text = ReplyFields(rawValue: 16)
  static let other = ReplyFields(rawValue: 32)

  /// The value of a single-valued reply, whatever its name in the workload.
  static let value = ReplyFields(rawValue: 64)
  static let offset = ReplyFields(rawValue: 128)
  static let messages = ReplyFields(rawValue: 256)
  static let offsets = ReplyFields(rawValue: 512)
  static let txn = ReplyFields(rawValue: 1024)
}

/// The workload's own members of a reply.
///
/// One value is reused for every line, and its arrays keep their capacity. A field that the current line
/// lacks holds stale data from an earlier line.
protocol ReplyBody {
  var format: ReplyFormat { get }

  /// Reads a member's value if the workload defines its name, and otherwise reads nothing.
  ///
  /// - Returns: the field, and whether its value is well-formed; `nil` if the workload does not define the
  ///   name.
  /// - Throws: `JSONError` for invalid JSON, and, if `reader` is on the fast path, for valid JSON that misses
  ///   it.
  mutating func read(
    _ name: JSONString, _ scanner: inout JSONScanner, _ reader: ReplyReader
  ) throws(JSONError) -> (field: ReplyFields, isRight: Bool)?

  /// The part of the body that Foundation reads differently, if any.
  ///
  /// - Parameter right: the workload's fields that are present and well-formed.
  func difference(from body: [String: Any], in text: [UInt8], right: ReplyFields) -> String?
}
