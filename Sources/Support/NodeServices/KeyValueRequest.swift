/// What a key-value service is asked (Maelstrom, `doc/services.md`).
package enum KeyValueRequest: Equatable, Sendable {
  /// `read`: the value of a key.
  case read(ServiceValue)
  /// `write`: a key gets a value.
  case write(ServiceValue, ServiceValue)
  /// `cas`: a key gets the value `to` if it has the value `from`, or, with `create`, if it has none.
  case compareAndSet(ServiceValue, from: ServiceValue, to: ServiceValue, create: Bool)
}

/// What a key-value service answers.
package enum KeyValueReply: Equatable, Sendable {
  case readOK(ServiceValue)
  case writeOK
  case compareAndSetOK
  /// Error 20: the key has no value.
  case keyDoesNotExist
  /// Error 22: the key has another value than the one that was expected.
  case preconditionFailed(current: ServiceValue, expected: ServiceValue)
}

extension KeyValueRequest {
  var key: ServiceValue {
    switch self {
    case .read(let key), .write(let key, _), .compareAndSet(let key, _, _, _): key
    }
  }

  /// Applies the request to the value of its key; a request that fails changes nothing.
  func apply(to value: inout ServiceValue?) -> KeyValueReply {
    switch self {
    case .read: return value.map { .readOK($0) } ?? .keyDoesNotExist
    case .write(_, let new):
      value = new
      return .writeOK
    case .compareAndSet(_, let from, let to, let create):
      if value == nil, !create { return .keyDoesNotExist }
      if let value, value != from { return .preconditionFailed(current: value, expected: from) }
      value = to
      return .compareAndSetOK
    }
  }
}
