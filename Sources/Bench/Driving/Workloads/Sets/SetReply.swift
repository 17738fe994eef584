import FastJSON

// A read lists all values, so nearly all bytes of a run are lists of small numbers. The fast path matches the
// form `[0,1,2]`. For any other form, or with spaces, the line is parsed again from its start on the slow
// path.

/// The body of a reply to a read: a list of values.
struct SetReply: ReplyBody {
  /// The values in list order; a non-integer is stored as -1, which is never added.
  private(set) var list: [Int64] = []

  mutating func read(_ role: MemberRole, _ scanner: inout JSONScanner, isFastPath: Bool)
    throws(JSONError) -> Bool
  {
    list.removeAll(keepingCapacity: true)
    switch try scanner.peek() {
    case .array where isFastPath: try matchList(&scanner)
    case .array:
      try scanner.beginArray()
      while try scanner.nextElement() { list.append(try scanner.integerOrNil() ?? -1) }
    // Maelstrom accepts null as an empty list.
    case .null: try scanner.null()
    default:
      try scanner.skipValue()
      return false
    }
    return true
  }

  /// The fast path, which matches exactly `[]` or `[0,1,2]`.
  ///
  /// - Throws: `JSONError` on a miss, even if the list is valid.
  private mutating func matchList(_ scanner: inout JSONScanner) throws(JSONError) {
    var matcher = JSONMatcher(scanner.bytes, from: scanner.position)
    if !matcher.advance(over: "[]") {
      guard matcher.advance(over: "[") else {
        throw JSONError(.expectedArray, at: matcher.position)
      }
      repeat {
        guard let number = matcher.plainInteger() else {
          throw JSONError(.expectedValue, at: matcher.position)
        }
        list.append(number)
      } while matcher.advance(over: ",")
      guard matcher.advance(over: "]") else {
        throw JSONError(.expectedCommaOrBracket, at: matcher.position)
      }
    }
    try scanner.skipValue(endingAt: matcher.position)
  }

  func differs(_ role: MemberRole, from other: Any?, in line: [UInt8]) -> Bool {
    !list.elementsEqual(other as? [Any] ?? []) { $0 < 0 || $0 == $1 as? Int64 }
  }
}
