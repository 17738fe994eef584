import FastJSONCoding

/// The number of messages that a node has from each origin, from which its peers see what it lacks.
typealias Digest = [String: Int]

extension Digest {
  /// Returns whether this digest has at least as many messages of each origin as `other`.
  func covers(_ other: Digest) -> Bool {
    other.allSatisfy { origin, count in self[origin, default: 0] >= count }
  }
}

/// Consecutive messages of one origin, as they are sent between nodes.
struct MessageRange: Codable, Sendable {
  /// The node incarnation that received them from clients.
  let origin: String
  /// The number of that origin's messages that precede these.
  let start: Int
  let messages: [RawJSON]
}

/// All distinct messages that a node has received, grouped by origin.
struct MessageLog {
  /// The reply to a read, stored as JSON so that nothing is encoded twice.
  private(set) var messages = RawJSONArray()
  private(set) var digest: Digest = [:]
  private var known: Set<RawJSON> = []
  private var ranges: [(origin: String, messages: [RawJSON])] = []

  /// Adds a message from a client of this node, unless it is already known.
  mutating func add(_ message: RawJSON, of origin: String) {
    guard !known.contains(message) else { return }
    merge(MessageRange(origin: origin, start: digest[origin, default: 0], messages: [message]))
  }

  /// Adds the new messages of a range, unless earlier messages are missing.
  mutating func merge(_ range: MessageRange) {
    let count = digest[range.origin, default: 0]
    guard (0...count).contains(range.start) else { return }
    let new = range.messages.dropFirst(count - range.start)
    guard !new.isEmpty else { return }
    let index = ranges.firstIndex { $0.origin == range.origin } ?? ranges.count
    if index == ranges.count { ranges.append((range.origin, [])) }
    for message in new {
      ranges[index].messages.append(message)
      if known.insert(message).inserted { messages.append(message) }
    }
    digest[range.origin] = ranges[index].messages.count
  }

  /// Returns the ranges that a node with this digest lacks, up to the size limit of a message.
  func ranges(beyond digest: Digest) -> [MessageRange] {
    var room = Self.byteCountMax
    var missing: [MessageRange] = []
    for (origin, messages) in ranges where room > 0 {
      let start = max(digest[origin, default: 0], 0)
      let rest = messages.dropFirst(start).prefix { message in
        defer { room -= message.bytes.count }
        return room > 0
      }
      if !rest.isEmpty {
        missing.append(MessageRange(origin: origin, start: start, messages: Array(rest)))
      }
    }
    return missing
  }

  /// The maximum size of the ranges in one update; the last message may exceed it.
  private static let byteCountMax = 4 << 20
}
