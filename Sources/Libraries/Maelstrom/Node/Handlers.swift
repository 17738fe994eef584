import FastJSON
import Platform

typealias SuspendingHandler = nonisolated(nonsending) (Message) async throws -> Reply
typealias SuspendingAction = nonisolated(nonsending) () async throws -> Void

/// What a node does with a message: at once, or with suspensions on the way.
enum Handler {
  case immediate((Message) throws -> Reply)
  case suspending(SuspendingHandler)
}

/// What a node does at a time: at once, or with suspensions on the way.
enum Action {
  case immediate(() throws -> Void)
  case suspending(SuspendingAction)
}

/// The handlers of a node, by the type of the messages.
///
/// There are few types, and one tends to repeat. So they are in an array, and the last hit is tried
/// first.
final class Handlers {
  typealias Entry = (type: String, handler: Handler)

  private var entries: [Entry] = []
  /// The bytes of each type, and the first eight as a word, which is enough to compare most types.
  private var types: [(word: UInt64, text: [UInt8])] = []
  private var last = 0

  /// Adds a handler.
  ///
  /// - Precondition: there is none for the type.
  func add(_ type: String, _ handler: Handler) {
    precondition(
      !entries.contains { $0.type == type }, "there are two handlers for \"\(type)\"")
    var word: UInt64 = 0
    for byte in type.utf8.prefix(8).reversed() { word = word << 8 | UInt64(byte) }
    entries.append((type, handler))
    types.append((word, Array(type.utf8)))
  }

  func removeAll() {
    entries = []
    types = []
  }

  /// The handler for a type that stands in a text, and the type; nil if there is none.
  ///
  /// - Parameter word: the first eight bytes of the type, zeros beyond its end.
  func find(_ type: JSONString, _ word: UInt64, in text: RawSpan) -> Entry? {
    guard !type.hasEscapes else {
      let type = JSONScanner(text).text(of: type)
      return entries.first { $0.type == type }
    }
    let types = types
    func isThis(_ index: Int) -> Bool {
      guard types[index].word == word else { return false }
      // No byte of a type is zero, so that the word says where a short one ends.
      guard type.slice.count >= 8 else { return true }
      let known = types[index].text
      return known.bytes.isEqual(to: text.extracting(type.slice))
    }
    if last < types.count, isThis(last) { return entries[last] }
    for index in types.indices where isThis(index) {
      last = index
      return entries[index]
    }
    return nil
  }
}
