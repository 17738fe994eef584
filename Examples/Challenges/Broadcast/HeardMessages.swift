import FastJSONCoding

/// How many messages of each origin a node has, which tells others what it lacks.
typealias Digest = [String: Int]

extension Digest {
  /// Whether it counts no fewer messages of any origin than another one.
  func covers(_ other: Digest) -> Bool {
    other.allSatisfy { origin, count in self[origin, default: 0] >= count }
  }
}

/// Messages of one origin that follow each other, as they are passed on.
struct Chapter: Codable, Sendable {
  /// The node that was the first to have them.
  let origin: String
  /// How many of its messages come before these.
  let start: Int
  let messages: [RawJSON]
}

/// All messages that a node has heard of, each once, and their origins.
struct HeardMessages {
  /// The answer to a read, kept as text so that nothing is encoded twice.
  private(set) var messages = RawJSONArray()
  private(set) var digest: Digest = [:]
  private var known: Set<RawJSON> = []
  private var chapters: [(origin: String, messages: [RawJSON])] = []

  /// Adds a message of the node's own, unless it is known.
  mutating func add(_ message: RawJSON, of origin: String) {
    guard !known.contains(message) else { return }
    take(Chapter(origin: origin, start: digest[origin, default: 0], messages: [message]))
  }

  /// Takes what is new of a chapter; nothing, where messages before it are missing.
  mutating func take(_ chapter: Chapter) {
    let count = digest[chapter.origin, default: 0]
    guard (0...count).contains(chapter.start) else { return }
    let new = chapter.messages.dropFirst(count - chapter.start)
    guard !new.isEmpty else { return }
    let place = chapters.firstIndex { $0.origin == chapter.origin } ?? chapters.count
    if place == chapters.count { chapters.append((chapter.origin, [])) }
    for message in new {
      chapters[place].messages.append(message)
      if known.insert(message).inserted { messages.append(message) }
    }
    digest[chapter.origin] = chapters[place].messages.count
  }

  /// What a node with this digest lacks: all of it, or as much as fits into a message.
  func chapters(beyond digest: Digest) -> [Chapter] {
    var room = Self.byteCountMax
    var missing: [Chapter] = []
    for (origin, messages) in chapters where room > 0 {
      let start = max(digest[origin, default: 0], 0)
      let rest = messages.dropFirst(start).prefix { message in
        defer { room -= message.bytes.count }
        return room > 0
      }
      if !rest.isEmpty {
        missing.append(Chapter(origin: origin, start: start, messages: Array(rest)))
      }
    }
    return missing
  }

  /// How many bytes of messages are passed on at once; the last one may go beyond it.
  private static let byteCountMax = 4 << 20
}
