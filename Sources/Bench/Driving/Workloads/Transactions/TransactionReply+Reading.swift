import FastJSON
import MKPlatform

// The fast path matches a list without spaces, such as `[["r",5,3],["w",5,4]]`. On a miss, the line is parsed
// again from its start on the slow path.

extension TransactionReply {
  mutating func read(_ role: MemberRole, _ scanner: inout JSONScanner, isFastPath: Bool)
    throws(JSONError) -> Bool
  {
    hasLists = role == .steps(.lists)
    steps.removeAll(keepingCapacity: true)
    values.removeAll(keepingCapacity: true)
    switch try scanner.peek() {
    case .array where isFastPath:
      try matchSteps(&scanner)
      return true
    case .array: return try readSteps(&scanner)
    case .null:
      // Maelstrom's schema accepts null as an empty list.
      try scanner.null()
      return true
    default:
      try scanner.skipValue()
      return false
    }
  }

  // MARK: The fast path

  /// - Throws: `JSONError` on a miss of the fast path, even if the list is valid.
  private mutating func matchSteps(_ scanner: inout JSONScanner) throws(JSONError) {
    var matcher = JSONMatcher(scanner.bytes, from: scanner.position)
    if !matcher.advance(over: "[]") {
      guard matcher.advance(over: "[[\"") else {
        throw JSONError(.expectedArray, at: matcher.position)
      }
      repeat {
        let isWrite = !matcher.advance(over: "r\",")
        let hasFunction: Bool =
          !isWrite
          || (hasLists ? matcher.advance(over: "append\",") : matcher.advance(over: "w\","))
        let start: Int = matcher.position
        guard hasFunction, let number = matcher.plainInteger(), matcher.advance(over: ",")
        else { throw JSONError(.expectedValue, at: matcher.position) }
        let key: Key = Key(
          number: number, slice: JSONSlice(start: start, end: matcher.position - 1))
        let first = values.count
        let isNull = matcher.advance(over: "null")
        let isList = hasLists && !isWrite && !isNull
        if isNull { values.append(.null) }
        guard isNull || (isList ? matchList(&matcher) : matchNumber(&matcher)),
          matcher.advance(over: "]")
        else { throw JSONError(.expectedValue, at: matcher.position) }
        steps.append(
          Step(isWrite: isWrite, key: key, values: first..<values.count, isList: isList))
      } while matcher.advance(over: ",[\"")
      guard matcher.advance(over: "]") else {
        throw JSONError(.expectedCommaOrBracket, at: matcher.position)
      }
    }
    try scanner.skipValue(endingAt: matcher.position)
  }

  private mutating func matchList(_ matcher: inout JSONMatcher) -> Bool {
    if matcher.advance(over: "[]") { return true }
    guard matcher.advance(over: "[") else { return false }
    repeat {
      guard matchNumber(&matcher) else { return false }
    } while matcher.advance(over: ",")
    return matcher.advance(over: "]")
  }

  private mutating func matchNumber(_ matcher: inout JSONMatcher) -> Bool {
    let start = matcher.position
    guard let number = matcher.plainInteger() else { return false }
    values.append(WireNumber(number, at: JSONSlice(start: start, end: matcher.position)))
    return true
  }

  // MARK: The slow path

  /// - Returns: whether each step has the form that the schema asks for.
  private mutating func readSteps(_ scanner: inout JSONScanner) throws(JSONError) -> Bool {
    var areValid = true
    try scanner.beginArray()
    while try scanner.nextElement() {
      if try scanner.peek() == .array {
        areValid = try readStep(&scanner) && areValid
      } else {
        try scanner.skipValue()
        areValid = false
      }
    }
    return areValid
  }

  private mutating func readStep(_ scanner: inout JSONScanner) throws(JSONError) -> Bool {
    var isValid = true
    var isWrite = false
    var isList = false
    var key: Key = Key(number: nil, slice: JSONSlice(start: 0, end: 0))
    let first = values.count
    var count = 0
    try scanner.beginArray()
    while try scanner.nextElement() {
      count += 1
      switch count {
      case 1:
        guard try scanner.peek() == .string else {
          try scanner.skipValue()
          isValid = false
          continue
        }
        let name = try scanner.string()
        isWrite = scanner.matches(name, hasLists ? "append" : "w")
        isValid = isWrite || scanner.matches(name, "r")
      case 2: key = try Key(&scanner)
      case 3 where hasLists && !isWrite:
        isList = try scanner.peek() != .null
        isValid = try readList(&scanner) && isValid
      case 3: values.append(WireNumber(of: try scanner.value(), in: scanner.bytes))
      default: try scanner.skipValue()
      }
    }
    steps.append(Step(isWrite: isWrite, key: key, values: first..<values.count, isList: isList))
    return isValid && count == 3
  }

  private mutating func readList(_ scanner: inout JSONScanner) throws(JSONError) -> Bool {
    switch try scanner.peek() {
    case .null:
      try scanner.null()
      values.append(.null)
    case .array:
      try scanner.beginArray()
      while try scanner.nextElement() {
        values.append(WireNumber(of: try scanner.value(), in: scanner.bytes))
      }
    default:
      try scanner.skipValue()
      return false
    }
    return true
  }
}

extension TransactionReply.Key {
  fileprivate init(_ scanner: inout JSONScanner) throws(JSONError) {
    let slice: JSONSlice = try scanner.value()
    let isString: Bool = scanner.bytes.byte(at: slice.start) == UInt8(ascii: "\"")
    let digits: Range<Int> = isString ? slice.start + 1..<slice.end - 1 : slice.start..<slice.end
    let number: Int? = parsedInteger(scanner.bytes.extracting(digits).copy)
    self.init(number: number.map { Int64($0) }, slice: slice, isInteger: number != nil && !isString)
  }
}
