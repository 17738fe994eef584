import MKChecking

/// The schema of a request and its reply, like Maelstrom's `defrpc`.
package struct RPC: Sendable {
  /// A member of a body, other than `type`, `msg_id` and `in_reply_to`.
  package struct Member: Sendable {
    package let name: StaticString
    package let role: MemberRole
    /// Whether a replay may leave it out.
    package let isOptional: Bool

    init(_ name: StaticString, _ role: MemberRole, isOptional: Bool = false) {
      self.name = name
      self.role = role
      self.isOptional = isOptional
    }
  }

  package let type: StaticString
  package let members: [Member]
  let replyType: StaticString
  /// The member of the reply; none of Maelstrom's replies has more than one.
  let result: Member?
  /// The kind of operation that the request belongs to: Jepsen's `:f`.
  package let operationName: String
  /// Whether the request depends on a register's state, so that a correct node often returns error 20 or 22.
  let isConditional: Bool

  init(
    _ type: StaticString, _ members: Member..., reply replyType: StaticString,
    _ result: Member? = nil, operation operationName: String? = nil, isConditional: Bool = false
  ) {
    self.type = type
    self.members = members
    self.replyType = replyType
    self.result = result
    self.operationName = operationName ?? "\(type)"
    self.isConditional = isConditional
  }
}

/// What a member of a body holds.
package enum MemberRole: Equatable, Sendable {
  /// A key or a value, which may be any JSON value.
  case key, value
  /// A key that must be a string.
  case stringKey
  /// An array of such keys.
  case stringKeys
  /// An array of values.
  case values
  /// An object with an offset for each key.
  case offsets
  /// An object with `[offset, value]` pairs for each key.
  case records
  /// The steps of a transaction: `[function, key, value]`.
  case steps(TransactionStyle)
  /// An integer that is neither a key nor a value, and the range that a request allows for it.
  case integer(ClosedRange<Int> = .min ... .max)
}
