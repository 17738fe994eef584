import FastJSON

/// The body of a kafka reply: the offset of a `send_ok`, the records of a `poll_ok`, or committed offsets.
struct KafkaReply: ReplyBody {
  /// One key of `msgs`, with its records: a range of `records`.
  struct PolledKey: Equatable {
    let name: JSONString
    /// The key's number; `nil` when its name is not a number as the bench writes them.
    let key: Int?
    var records: Range<Int>
    /// Whether all of its records are well-formed.
    var isValid: Bool = true
  }

  /// One `[offset, msg]` of `msgs`.
  struct Record: Equatable {
    let offset: Int64
    /// The location of the payload in the line.
    let payload: JSONSlice
    /// The payload, if the fast path matched it as a small integer.
    var integer: Int64?
  }

  var offset: Int64 = 0
  var polledKeys: [PolledKey] = []
  var records: [Record] = []
  /// The committed offsets of the keys whose names are numbers as the bench writes them.
  var committed: [KeyPosition] = []

  func differs(_ role: MemberRole, from other: Any?, in line: [UInt8]) -> Bool {
    if case .integer = role { return other as? Int64 != offset }
    guard role == .records else { return false }
    guard let messages: [String: Any] = other as? [String: Any],
      Set(messages.keys.compactMap(CrossCheck.number)) == Set(polledKeys.compactMap(\.key))
    else { return true }
    return polledKeys.contains { polled in
      guard let key: Int = polled.key else { return false }
      return !records[polled.records].elementsEqual(messages[String(key)] as? [[Any]] ?? []) {
        $1.count == 2 && $1[0] as? Int64 == $0.offset
          && CrossCheck.isEqual($0.payload, of: line, to: $1[1])
      }
    }
  }

  /// Drops the records of a key that is repeated later in `msgs`, because the last occurrence counts.
  ///
  /// Nodes usually list keys in ascending order, which rules out repeats.
  mutating func removeRepeatedKeys() {
    var highest = -1
    let isAscending = polledKeys.allSatisfy { polled in
      defer { highest = polled.key ?? highest }
      return polled.key.map { $0 > highest } ?? true
    }
    if isAscending { return }
    var last: [Int: Int] = [:]
    for (index, polled) in polledKeys.enumerated() {
      if let key = polled.key { last[key] = index }
    }
    guard last.count < polledKeys.count else { return }
    polledKeys = polledKeys.enumerated().filter { index, polled in
      polled.key.map { last[$0] == index } ?? true
    }.map(\.element)
  }
}
