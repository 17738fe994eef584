/// A request to a key-value service (Maelstrom, `doc/services.md`).
package enum KeyValueRequest: Equatable, Sendable {
  /// `read`: returns the value of a key.
  case read(ServiceValue)
  /// `write`: sets the value of a key.
  case write(ServiceValue, ServiceValue)
  /// `cas`: sets a key to `to` if its value is `from`, or if it does not exist and `create` is set.
  case compareAndSet(ServiceValue, from: ServiceValue, to: ServiceValue, create: Bool)
}

/// A reply from a key-value service.
package enum KeyValueReply: Equatable, Sendable {
  case readOK(ServiceValue)
  case writeOK
  case compareAndSetOK
  /// Error 20: the key has no value.
  case keyDoesNotExist
  /// Error 22: the key's value differs from the expected value.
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
