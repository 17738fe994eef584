import FastJSON

// Nearly all bytes of a run are records whose payload is a small number, so the fast path matches a list of
// the form `[[0,1],[1,2]]` byte by byte. For any other form, or with spaces, the line is parsed again from
// its start on the slow path. After repeated misses, the fast path is disabled.

extension KafkaReply {
  mutating func read(_ role: MemberRole, _ scanner: inout JSONScanner, isFastPath: Bool)
    throws(JSONError) -> Bool
  {
    if case .integer = role {
      let number: Int64? = try scanner.integerOrNil()
      offset = number ?? 0
      return number != nil
    }
    guard try scanner.peek() == .object else {
      try scanner.skipValue()
      return false
    }
    return try role == .records
      ? readMessages(&scanner, isFastPath: isFastPath) : readOffsets(&scanner)
  }

  /// Reads `{key: [[offset, msg], …], …}`.
  /// - Returns: whether the value has that form; malformed records are skipped.
  private mutating func readMessages(
    _ scanner: inout JSONScanner, isFastPath: Bool
  ) throws(JSONError) -> Bool {
    polledKeys.removeAll(keepingCapacity: true)
    records.removeAll(keepingCapacity: true)
    try scanner.beginObject()
    while let name = try scanner.nextName() {
      let first: Int = records.count
      var isValid: Bool = true
      switch try scanner.peek() {
      case .array where isFastPath: try matchRecords(&scanner)
      case .array:
        try scanner.beginArray()
        while try scanner.nextElement() {
          if let record = try readRecord(&scanner) {
            records.append(record)
          } else {
            isValid = false
          }
        }
      case .null: try scanner.null()
      default:
        try scanner.skipValue()
        isValid = false
      }
      polledKeys.append(
        PolledKey(
          name: name, key: scanner.withText(of: name, canonicalNumber),
          records: first..<records.count, isValid: isValid))
    }
    removeRepeatedKeys()
    return polledKeys.allSatisfy(\.isValid)
  }

  /// The fast path, which matches exactly `[]` or `[[offset,number],[offset,number]]`.
  ///
  /// - Throws: `JSONError` on a miss, even if the list is valid.
  private mutating func matchRecords(_ scanner: inout JSONScanner) throws(JSONError) {
    var matcher = JSONMatcher(scanner.bytes, from: scanner.position)
    if !matcher.advance(over: "[]") {
      guard matcher.advance(over: "[[") else {
        throw JSONError(.expectedArray, at: matcher.position)
      }
      repeat {
        let offset = matcher.plainInteger()
        let isComma = matcher.advance(over: ",")
        let start = matcher.position
        let integer = matcher.plainInteger()
        let payload = JSONSlice(start: start, end: matcher.position)
        guard let offset, isComma, integer != nil, matcher.advance(over: "]") else {
          throw JSONError(.expectedValue, at: start)
        }
        records.append(Record(offset: offset, payload: payload, integer: integer))
      } while matcher.advance(over: ",[")
      guard matcher.advance(over: "]") else {
        throw JSONError(.expectedCommaOrBracket, at: matcher.position)
      }
    }
    try scanner.skipValue(endingAt: matcher.position)
  }

  /// `[offset, msg]`; `nil` when the value is anything else.
  private func readRecord(_ scanner: inout JSONScanner) throws(JSONError) -> Record? {
    guard try scanner.peek() == .array else {
      try scanner.skipValue()
      return nil
    }
    try scanner.beginArray()
    guard try scanner.nextElement() else { return nil }
    let offset = try scanner.integerOrNil()
    guard try scanner.nextElement() else { return nil }
    let payload = try scanner.value()
    var hasMore = false
    while try scanner.nextElement() {
      hasMore = true
      try scanner.skipValue()
    }
    guard let offset, !hasMore else { return nil }
    return Record(offset: offset, payload: payload)
  }

  /// Reads `{key: offset, …}`, and returns whether the value has that form.
  private mutating func readOffsets(_ scanner: inout JSONScanner) throws(JSONError) -> Bool {
    committed.removeAll(keepingCapacity: true)
    var malformedKeys: Set<String> = []
    try scanner.beginObject()
    while let name = try scanner.nextName() {
      guard let offset: Int64 = try scanner.integerOrNil() else {
        malformedKeys.insert(scanner.text(of: name))
        continue
      }
      if !malformedKeys.isEmpty { malformedKeys.remove(scanner.text(of: name)) }
      if let key: Int = scanner.withText(of: name, canonicalNumber) {
        committed.append(KeyPosition(key: key, offset: offset))
      }
    }
    return malformedKeys.isEmpty
  }
}
