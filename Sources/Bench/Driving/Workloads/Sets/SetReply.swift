import FastJSON
import Foundation

// A read lists all values there are, so nearly all bytes of a run are lists of small numbers. A list is
// guessed to be `[0,1,2]`; where it is anything else, or written with spaces, the line is read again
// from its start without guessing.

/// What the reply to a read lists.
struct SetReply: ReplyBody {
  /// The name of the member that holds the list.
  let listMember: StaticString
  let addReply: ReplyKind

  var format: ReplyFormat {
    ReplyFormat([.readOK, addReply, .topologyOK], [(.value, "\(listMember)")], hasLists: true)
  }

  /// The values, in the order of the list; -1, which is never added, in the place of what is no integer.
  private(set) var list: [Int64] = []

  mutating func read(
    _ name: JSONString, _ scanner: inout JSONScanner, _ reader: ReplyReader
  ) throws(JSONError) -> (field: ReplyFields, isRight: Bool)? {
    guard scanner.matches(name, listMember) else { return nil }
    list.removeAll(keepingCapacity: true)
    switch try scanner.peek() {
    case .array where reader.guesses: try guessList(&scanner)
    case .array:
      try scanner.beginArray()
      while try scanner.nextElement() { list.append(try reader.readInteger(&scanner) ?? -1) }
    // Maelstrom takes null for an empty list.
    case .null: try scanner.null()
    default:
      try scanner.skipValue()
      return (.value, false)
    }
    return (.value, true)
  }

  /// Reads `[]` or `[0,1,2]`, written like that.
  ///
  /// - Throws: an error, also if the list is right and only looks different.
  private mutating func guessList(_ scanner: inout JSONScanner) throws(JSONError) {
    var guess = JSONGuess(scanner.bytes, from: scanner.position)
    if !guess.advance(over: "[]") {
      guard guess.advance(over: "[") else { throw JSONError(.expectedArray, at: guess.position) }
      repeat {
        guard let number = guess.plainInteger() else {
          throw JSONError(.expectedValue, at: guess.position)
        }
        list.append(number)
      } while guess.advance(over: ",")
      guard guess.advance(over: "]") else {
        throw JSONError(.expectedCommaOrBracket, at: guess.position)
      }
    }
    try scanner.skipValue(endingAt: guess.position)
  }

  func difference(from body: [String: Any], in text: [UInt8], right: ReplyFields) -> String? {
    guard right.contains(.value) else { return nil }
    let name = "\(listMember)"
    let theirs = body[name] as? [Any] ?? []
    let isSame =
      theirs.count == list.count
      && zip(theirs, list).allSatisfy { $1 < 0 || $0 as? Int64 == $1 }
    return isSame ? nil : name
  }
}
