import FastJSON
import MKPlatform

typealias SuspendingHandler = nonisolated(nonsending) (Message) async throws -> Reply
typealias SuspendingAction = nonisolated(nonsending) () async throws -> Void

/// A synchronous or asynchronous message handler.
enum Handler {
  case immediate((Message) throws -> Reply)
  case suspending(SuspendingHandler)
}

/// A synchronous or asynchronous action of a timer or of `onInit`.
enum Action {
  case immediate(() throws -> Void)
  case suspending(SuspendingAction)
}

/// The handlers of a node, by message type.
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
  /// - Precondition: the type has no handler yet.
  func add(_ type: String, _ handler: Handler) {
    precondition(
      !table.entries.contains { $0.type == type }, "there are two handlers for \"\(type)\"")
    var word: UInt64 = 0
    for byte in type.utf8.prefix(8).reversed() { word = word << 8 | UInt64(byte) }
    table.entries.append((type, handler))
    table.words.append(word)
  }

  /// The handler of a type; nil if it has none.
  subscript(type: String) -> Handler? { table.entries.first { $0.type == type }?.handler }

  func removeAll() {
    table = Table()
  }

  /// Returns the entry for the type string located in `text`, or `nil` if the type has no handler.
  ///
  /// `word` holds the first eight bytes of the type, padded with zeros.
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
      // A type contains no zero byte, so the word also determines the length of a short type.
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
