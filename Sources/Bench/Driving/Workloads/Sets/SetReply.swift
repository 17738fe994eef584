import FastJSON
import Foundation

// A read lists all values, so nearly all bytes of a run are lists of small numbers. The fast path matches the
// form `[0,1,2]`. For any other form, or with spaces, the line is parsed again from its start on the slow
// path.

/// The body of a reply to a read: a list of values.
struct SetReply: ReplyBody {
  /// The name of the member that holds the list.
  let listMember: StaticString
  let addReply: ReplyKind

  var format: ReplyFormat {
    ReplyFormat([.readOK, addReply, .topologyOK], [(.value, "\(listMember)")], hasLists: true)
  }

  /// The values in list order; a non-integer is stored as -1, which is never added.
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
    // Maelstrom accepts null as an empty list.
    case .null: try scanner.null()
    default:
      try scanner.skipValue()
      return (.value, false)
    }
    return (.value, true)
  }

  /// The fast path, which matches exactly `[]` or `[0,1,2]`.
  ///
  /// - Throws: `JSONError` on a miss, even if the list is valid.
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
