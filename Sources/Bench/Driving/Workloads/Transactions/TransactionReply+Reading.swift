import FastJSON

// The fast path matches a list without spaces, such as `[["r",5,3],["w",5,4]]`. On a miss, the line is parsed
// again from its start on the slow path.

extension TransactionReply {
  mutating func read(
    _ name: JSONString, _ scanner: inout JSONScanner, _ reader: ReplyReader
  ) throws(JSONError) -> (field: ReplyFields, isRight: Bool)? {
    guard scanner.matches(name, "txn") else { return nil }
    steps.removeAll(keepingCapacity: true)
    values.removeAll(keepingCapacity: true)
    switch try scanner.peek() {
    case .array where reader.guesses:
      try guessSteps(&scanner)
      return (.txn, true)
    case .array: return (.txn, try readSteps(&scanner, reader))
    case .null:
      // Maelstrom's schema accepts null as an empty list.
      try scanner.null()
      return (.txn, true)
    default:
      try scanner.skipValue()
      return (.txn, false)
    }
  }

  // MARK: Guessing

  /// - Throws: `JSONError` on a miss of the fast path, even if the list is valid.
  private mutating func guessSteps(_ scanner: inout JSONScanner) throws(JSONError) {
    var guess = JSONGuess(scanner.bytes, from: scanner.position)
    if !guess.advance(over: "[]") {
      guard guess.advance(over: "[[\"") else {
        throw JSONError(.expectedArray, at: guess.position)
      }
      repeat {
        let isWrite = !guess.advance(over: "r\",")
        guard
          !isWrite || (hasLists ? guess.advance(over: "append\",") : guess.advance(over: "w\",")),
          let key = guess.plainInteger(), guess.advance(over: ",")
        else { throw JSONError(.expectedValue, at: guess.position) }
        let first = values.count
        let isNull = guess.advance(over: "null")
        let isList = hasLists && !isWrite && !isNull
        if isNull { values.append(.null) }
        guard isNull || (isList ? guessList(&guess) : guessNumber(&guess)), guess.advance(over: "]")
        else { throw JSONError(.expectedValue, at: guess.position) }
        steps.append(
          Step(isWrite: isWrite, key: key, values: first..<values.count, isList: isList))
      } while guess.advance(over: ",[\"")
      guard guess.advance(over: "]") else {
        throw JSONError(.expectedCommaOrBracket, at: guess.position)
      }
    }
    try scanner.skipValue(endingAt: guess.position)
  }

  private mutating func guessList(_ guess: inout JSONGuess) -> Bool {
    if guess.advance(over: "[]") { return true }
    guard guess.advance(over: "[") else { return false }
    repeat {
      guard guessNumber(&guess) else { return false }
    } while guess.advance(over: ",")
    return guess.advance(over: "]")
  }

  private mutating func guessNumber(_ guess: inout JSONGuess) -> Bool {
    let start = guess.position
    guard let number = guess.plainInteger() else { return false }
    values.append(WireNumber(number, at: JSONSlice(start: start, end: guess.position)))
    return true
  }

  // MARK: Reading

  /// - Returns: whether each step has the form that the schema asks for.
  private mutating func readSteps(
    _ scanner: inout JSONScanner, _ reader: ReplyReader
  ) throws(JSONError) -> Bool {
    var areRight = true
    try scanner.beginArray()
    while try scanner.nextElement() {
      if try scanner.peek() == .array {
        areRight = try readStep(&scanner, reader) && areRight
      } else {
        try scanner.skipValue()
        areRight = false
      }
    }
    return areRight
  }

  private mutating func readStep(
    _ scanner: inout JSONScanner, _ reader: ReplyReader
  ) throws(JSONError) -> Bool {
    var isRight = true
    var isWrite = false
    var isList = false
    var key: Int64?
    let first = values.count
    var count = 0
    try scanner.beginArray()
    while try scanner.nextElement() {
      count += 1
      switch count {
      case 1:
        guard try scanner.peek() == .string else {
          try scanner.skipValue()
          isRight = false
          continue
        }
        let name = try scanner.string()
        isWrite = scanner.matches(name, writeName)
        isRight = isWrite || scanner.matches(name, "r")
      case 2: key = try reader.readInteger(&scanner)
      case 3 where hasLists && !isWrite:
        isList = try scanner.peek() != .null
        isRight = try readList(&scanner) && isRight
      case 3: values.append(WireNumber(of: try scanner.value(), in: scanner.bytes))
      default: try scanner.skipValue()
      }
    }
    steps.append(Step(isWrite: isWrite, key: key, values: first..<values.count, isList: isList))
    return isRight && count == 3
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
