import FastJSON
import MKPlatform

/// A key or a value in a message.
package struct Literal {
  let slice: JSONSlice
  /// Its JSON text.
  package let text: [UInt8]
  /// The JSON text of the key that a value belongs to, which may be empty; `nil` if this is a key.
  package let key: [UInt8]?

  fileprivate init(_ slice: JSONSlice, in message: RawSpan, key: [UInt8]? = nil) {
    self.slice = slice
    text = message.extracting(slice).copy
    self.key = key
  }

  /// Returns a message with the text of each literal replaced; they are in the order of their positions.
  static func replace(
    _ literals: [Literal], in message: RawSpan, by replacement: (Literal) -> [UInt8]
  ) -> [UInt8] {
    var result: [UInt8] = []
    var position: Int = 0
    for literal in literals {
      result += message.extracting(position..<literal.slice.start).copy + replacement(literal)
      position = literal.slice.end
    }
    return result + message.extracting(position...).copy
  }
}

extension RPC {
  /// The keys and values in the body of a request, in the order of their positions.
  package func literals(in body: RawSpan) -> [Literal] {
    guard let document: JSONDocument = try? JSONDocument(body) else { return [] }
    let key: [UInt8] = document.text(of: "key") ?? []
    var literals: [Literal] = []
    for member in members {
      guard let slice: JSONSlice = try? document[member.name].slice else { continue }
      literals += member.role.literals(at: slice, of: body, key: key)
    }
    return literals.sorted { $0.slice.start < $1.slice.start }
  }
}

extension MemberRole {
  /// The keys and values in a well-formed member, in the order of their positions.
  ///
  /// - Parameter key: the key that a value belongs to, unless the member names one.
  func literals(at slice: JSONSlice, of message: RawSpan, key: [UInt8] = []) -> [Literal] {
    var literals: [Literal] = []
    var scanner: JSONScanner = JSONScanner(message, from: slice.start)
    switch self {
    case .key, .stringKey: literals = [Literal(slice, in: message)]
    case .value: literals = [Literal(slice, in: message, key: key)]
    case .stringKeys, .values:
      guard (try? scanner.beginArray()) != nil else { break }
      while (try? scanner.nextElement()) == true, let element: JSONSlice = try? scanner.value() {
        literals.append(Literal(element, in: message, key: self == .values ? key : nil))
      }
    case .offsets:
      guard (try? scanner.beginObject()) != nil else { break }
      while let name: JSONString = try? scanner.nextName(), (try? scanner.skipValue()) != nil {
        literals.append(Literal(name.quoted, in: message))
      }
    case .records:
      var poll: KafkaReply = KafkaReply()
      guard poll.read(self, of: message, from: slice.start) else { break }
      for polled in poll.polledKeys {
        let key: Literal = Literal(polled.name.quoted, in: message)
        literals.append(key)
        for record in poll.records[polled.records] {
          literals.append(Literal(record.payload, in: message, key: key.text))
        }
      }
    case .steps:
      var transaction: TransactionReply = TransactionReply()
      guard transaction.read(self, of: message, from: slice.start) else { break }
      for step in transaction.steps {
        let key: Literal = Literal(step.key.slice, in: message)
        literals.append(key)
        for value in transaction.values[step.values].compactMap(\.slice) {
          literals.append(Literal(value, in: message, key: key.text))
        }
      }
    case .integer: break
    }
    return literals
  }
}

extension JSONString {
  /// The location of the string with its quotes.
  fileprivate var quoted: JSONSlice { JSONSlice(start: slice.start - 1, end: slice.end + 1) }
}
