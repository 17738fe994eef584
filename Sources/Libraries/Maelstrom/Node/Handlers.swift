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
/// There are few types, so they are in an array that is searched linearly.
final class Handlers {
  typealias Entry = (type: String, handler: Handler)

  fileprivate struct Table {
    var entries: [Entry] = []
    /// The first eight bytes of each type, which are enough to compare most types.
    var words: [UInt64] = []
  }

  private var table: Table = Table()

  /// Adds a handler.
  ///
  /// - Precondition: there is none for the type.
  func add(_ type: String, _ handler: Handler) {
    precondition(
      !table.entries.contains { $0.type == type }, "there are two handlers for \"\(type)\"")
    var word: UInt64 = 0
    for byte in type.utf8.prefix(8).reversed() { word = word << 8 | UInt64(byte) }
    table.entries.append((type, handler))
    table.words.append(word)
  }

  func removeAll() {
    table = Table()
  }

  /// The handler for a type that stands in a text, and the type; nil if there is none.
  ///
  /// - Parameter word: the first eight bytes of the type, zeros beyond its end.
  func find(_ type: JSONString, _ word: UInt64, in text: RawSpan) -> Entry? {
    table.find(type, word, in: text)
  }
}

extension Handlers.Table {
  fileprivate func find(_ type: JSONString, _ word: UInt64, in text: RawSpan) -> Handlers.Entry? {
    guard !type.hasEscapes else {
      let type: String = JSONScanner(text).text(of: type)
      return entries.first { $0.type == type }
    }
    for index in words.indices where words[index] == word {
      // No byte of a type is zero, so the word also gives the length of a short one.
      if type.slice.count < 8 { return entries[index] }
      let entry: Handlers.Entry = entries[index]
      // SAFETY: `bytes` is unsafe for types with padding; UInt8 has none.
      if unsafe entry.type.utf8Span.span.bytes.isEqual(to: text.extracting(type.slice)) {
        return entry
      }
    }
    return nil
  }
}
