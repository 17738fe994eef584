import Cluster
import FastJSON
import NodeServices

/// The fields of one line from a node, whether or not they fit the request.
///
/// One value is used again for every line. What only the workload knows of a body stands in a
/// `ReplyBody`.
struct ReadReply {
  let format: ReplyFormat
  var source = Party.stranger
  var destination = Party.stranger
  /// Where the text of the body's `type` stands, between its quotes; `nil` when it has none.
  var type: JSONSlice?
  /// Whether the message has a body, and no `id`: most have an `id` only from the network.
  var hasUsualEnvelope = true
  var kind = ReplyKind.other
  /// The fields that are there.
  var present: ReplyFields = []
  /// The fields that are there with a value of the wrong form.
  var wrong: ReplyFields = []
  var inReplyTo: Int64 = 0
  /// An error's code; `nil` when it is no integer.
  var code: Int64?
  /// Where an error's text stands; `nil` when it has none.
  var text: JSONSlice?
  /// In how many lines the body did not look as it was guessed to look.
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

  /// Notes a field; of equal names the last one counts.
  mutating func note(_ field: ReplyFields, isRight: Bool) {
    present.insert(field)
    if isRight { wrong.remove(field) } else { wrong.insert(field) }
  }

  /// Whether a field is there and of the right form.
  func hasRight(_ field: ReplyFields) -> Bool { present.contains(field) && !wrong.contains(field) }

  /// Whether Maelstrom's schema takes the body for a reply of this kind; `RefusedReply.reason` says why not.
  ///
  /// In the schemas of `maelstrom.workload` each reply has its own fields and `in_reply_to`, may
  /// have `msg_id`, and nothing else.
  func hasForm(of expected: ReplyKind) -> Bool {
    guard kind == expected else { return false }
    // Maelstrom looks at nothing but the type of an init_ok.
    if expected == .initOK { return true }
    let own = expected.fields.union([.type, .inReplyTo])
    return present.subtracting(.messageID) == own && wrong.isEmpty
  }
}

extension Party {
  /// The same party as the network knows it; `nil` for a stranger.
  var endpoint: Endpoint? {
    switch self {
    case .client(let name): .client(name)
    case .node(let node): .node(node)
    case .service(let service): .service(service)
    case .stranger: nil
    }
  }
}

/// A name as it stands in `src` or `dest`.
enum Party: Equatable {
  /// A name of the form c7.
  case client(Int)
  /// A node under test, by its number.
  case node(Int)
  /// One of Maelstrom's key-value services or its timestamp oracle.
  case service(Services.Name)
  case stranger
}

/// What the replies of a workload look like.
struct ReplyFormat: Sendable {
  /// Their types, beside `error` and `init_ok`, which all workloads have.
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
  /// Any that the workload does not have.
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

/// The fields that a body can have; `other` is any that the protocol does not know.
struct ReplyFields: OptionSet, Equatable {
  let rawValue: UInt16

  static let type = ReplyFields(rawValue: 1)
  static let inReplyTo = ReplyFields(rawValue: 2)
  static let messageID = ReplyFields(rawValue: 4)
  static let code = ReplyFields(rawValue: 8)
  static let text = ReplyFields(rawValue: 16)
  static let other = ReplyFields(rawValue: 32)

  /// The one value of a reply that has one, whatever its workload calls it.
  static let value = ReplyFields(rawValue: 64)
  static let offset = ReplyFields(rawValue: 128)
  static let messages = ReplyFields(rawValue: 256)
  static let offsets = ReplyFields(rawValue: 512)
  static let txn = ReplyFields(rawValue: 1024)
}

/// The workload's own members of a reply.
///
/// One value is used again for every line; its arrays keep their room. What it has of a field that the line
/// lacks is left from an earlier line, and means nothing.
protocol ReplyBody {
  var format: ReplyFormat { get }

  /// Reads the value of a member if its name is one of the workload's; else reads nothing.
  ///
  /// - Returns: the field, and whether the value has its form; `nil` for a name that is none of its
  ///   own.
  /// - Throws: an error for what is not JSON, and, where `reader` guesses, for what only looks other
  ///   than was guessed.
  mutating func read(
    _ name: JSONString, _ scanner: inout JSONScanner, _ reader: ReplyReader
  ) throws(JSONError) -> (field: ReplyFields, isRight: Bool)?

  /// The part of the body that Foundation reads differently, if any.
  ///
  /// - Parameter right: the workload's fields that are there with the right form.
  func difference(from body: [String: Any], in text: [UInt8], right: ReplyFields) -> String?
}
