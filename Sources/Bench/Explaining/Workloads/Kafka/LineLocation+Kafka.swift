import MKChecking

extension LineLocation {
  /// The payload in a `send`.
  static var message: Self { .request(.member("msg")) }
  /// The offset in a `send_ok`.
  static var acknowledgedOffset: Self { .reply(.member("offset")) }
  /// The code in the error that answered a `send`.
  static var errorCode: Self { .reply(.member("code")) }
  /// The code in the error that answered the `commit_offsets` after a poll.
  static var commitErrorCode: Self {
    Self(direction: .reply, steps: [.member("code")], exchange: 1)
  }

  /// The offset of a key in a `commit_offsets`, or all its offsets.
  static func commit(key: String?, exchange: Int) -> Self {
    let steps: [JSONStep] = [.member("offsets")] + (key.map { [.member($0)] } ?? [])
    return Self(direction: .request, steps: steps, exchange: exchange)
  }

  /// The offset from which a `poll` asked for a key.
  static func requestedOffset(key: String) -> Self { .request(.member("offsets"), .member(key)) }

  /// The list of a key in a `poll_ok`.
  static func list(key: String) -> Self { .reply(.member("msgs"), .member(key)) }

  /// One record, by its zero-based index in the list of a key in a `poll_ok`.
  static func record(key: String, ordinal: Int) -> Self {
    .reply(.member("msgs"), .member(key), .element(ordinal))
  }
}
