import FastJSON
import MKCluster
import MKNodeServices

/// The fields of one line from a node, whether or not they match the request.
///
/// One value is reused for every line. The workload-specific member of a body is in a `ReplyBody`.
struct ReadReply {
  let format: ReplyFormat
  var source = Party.unknown
  var destination = Party.unknown
  /// The location of the body's `type`, without its quotes; `nil` if it has none.
  var type: JSONSlice?
  /// Whether the message has a body and no `id`; usually only the network adds an `id`.
  var hasStandardEnvelope = true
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
  var fastPathMissCount = 0

  init(_ format: ReplyFormat) { self.format = format }

  mutating func reset() {
    source = .unknown
    destination = .unknown
    hasStandardEnvelope = true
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
  mutating func record(_ field: ReplyFields, isValid: Bool) {
    present.insert(field)
    if isValid { wrong.remove(field) } else { wrong.insert(field) }
  }

  /// Whether a field is present and well-formed.
  func hasValid(_ field: ReplyFields) -> Bool { present.contains(field) && !wrong.contains(field) }

  /// Whether Maelstrom's schema accepts the body as a reply of this kind; `RefusedReply.reason` explains why
  /// not.
  ///
  /// In the schemas of `maelstrom.workload` each reply has its own fields and `in_reply_to`, may
  /// have `msg_id`, and nothing else.
  func hasForm(of expected: ReplyKind) -> Bool {
    guard kind == expected else { return false }
    // Maelstrom checks only the type of an init_ok.
    if expected == .initOK { return true }
    let own = expected.field.union([.type, .inReplyTo])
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
    case .unknown: nil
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
  case unknown
}

/// The schema of a workload's replies.
package struct ReplyFormat: Sendable {
  /// The reply to each RPC, followed by the replies that all workloads have.
  private(set) var kinds: [ReplyKind] = []
  /// The workload's own members.
  private(set) var members: [(member: RPC.Member, field: ReplyFields)] = []

  init(_ rpcs: [RPC]) {
    for rpc in rpcs {
      let field: ReplyFields = rpc.result.map { self.field(of: $0) } ?? []
      kinds.append(ReplyKind(number: Int8(kinds.count), wireName: rpc.replyType, field: field))
    }
    kinds += [.error, .initOK, .topologyOK]
  }

  /// The field of a member; members of the same name share one, and must have the same role.
  private mutating func field(of member: RPC.Member) -> ReplyFields {
    let index: Int = members.prefix { "\($0.member.name)" != "\(member.name)" }.count
    if index == members.count { members.append((member, ReplyFields(ownIndex: index))) }
    return members[index].field
  }
}

/// The `type` of a reply's body.
struct ReplyKind: Equatable, Sendable {
  /// The index of its RPC; negative for a reply that all workloads have.
  fileprivate let number: Int8
  /// The `type` on the wire.
  let wireName: StaticString
  /// The field that such a reply must have beside `type` and `in_reply_to`, if any.
  var field: ReplyFields = []

  static let error: ReplyKind = ReplyKind(number: -1, wireName: "error")
  static let initOK: ReplyKind = ReplyKind(number: -2, wireName: "init_ok")
  static let topologyOK: ReplyKind = ReplyKind(number: -3, wireName: "topology_ok")
  /// Any type that the workload does not define.
  static let other: ReplyKind = ReplyKind(number: -4, wireName: "")

  static func == (left: ReplyKind, right: ReplyKind) -> Bool { left.number == right.number }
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
}

extension ReplyFields {
  /// The field of one of a workload's own members, of which there may be ten.
  fileprivate init(ownIndex: Int) { self.init(rawValue: UInt16(64 << ownIndex)) }
}
