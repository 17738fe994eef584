import FastJSON

/// Reading a few members with `JSONDocument`, and with a loop over the scanner that skips the rest.
final class LookupBenchmarks: FastJSONBenchmark {
  func testThreeMembersOfEachStatus() throws {
    let text = BenchmarkText.statuses(byteCount: Self.documentByteCount)
    let document = Contender("JSONDocument") {
      let document = try JSONDocument(text.span.bytes)
      var statuses = try document.root.values()
      var sum = 0
      while let status = statuses.next() {
        sum &+= try status["id"].integer(as: Int.self)
        sum &+= try status["user"]["followers_count"].integer(as: Int.self)
        sum &+= try status["retweet_count"].integer(as: Int.self)
      }
      return sum
    }
    let scanner = Contender("JSONScanner") {
      var scanner = JSONScanner(text.span.bytes)
      var sum = 0
      try scanner.beginArray()
      while try scanner.nextElement() { sum &+= try Self.sum(ofStatus: &scanner) }
      try scanner.end()
      return sum
    }
    try measure(Job("lookup  statuses", itemCount: 1, byteCount: text.count, [document, scanner]))
  }

  func testOneMemberOfEachLine() throws {
    let lines = BenchmarkText.maelstromLines(Self.itemCount)
    let document = Contender("JSONDocument") {
      var sum = 0
      for line in lines {
        let document = try JSONDocument(line.span.bytes)
        sum += try document["body"]["msg_id"].integer(as: Int.self)
      }
      return sum
    }
    let scanner = Contender("JSONScanner") {
      var sum = 0
      for line in lines {
        var scanner = JSONScanner(line.span.bytes)
        try scanner.beginObject()
        while let name = try scanner.nextName() {
          if scanner.matches(name, "body") {
            sum += try Self.integer(named: "msg_id", &scanner)
          } else {
            try scanner.skipValue()
          }
        }
        try scanner.end()
      }
      return sum
    }
    try measure(Job("lookup  Maelstrom's lines", itemCount: lines.count, [document, scanner]))
  }

  private static func sum(ofStatus scanner: inout JSONScanner) throws(JSONError) -> Int {
    var sum = 0
    try scanner.beginObject()
    while let name = try scanner.nextName() {
      if scanner.matches(name, "id") || scanner.matches(name, "retweet_count") {
        sum &+= try scanner.integer(as: Int.self)
      } else if scanner.matches(name, "user") {
        sum &+= try integer(named: "followers_count", &scanner)
      } else {
        try scanner.skipValue()
      }
    }
    return sum
  }

  /// Reads an object, and returns one of its members.
  @inline(__always)
  private static func integer(named wanted: StaticString, _ scanner: inout JSONScanner)
    throws(JSONError) -> Int
  {
    var value = 0
    try scanner.beginObject()
    while let name = try scanner.nextName() {
      if scanner.matches(name, wanted) {
        value = try scanner.integer(as: Int.self)
      } else {
        try scanner.skipValue()
      }
    }
    return value
  }
}
