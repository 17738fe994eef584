import FastJSON
import MKPlatform

/// A node's reply to a request about one key.
struct ClusterReply {
  /// The offset of a send, or the listed offset.
  var offset: Int64?
  var records: [SeenRecord] = []
  var error: (code: Int64, text: String)?

  /// Parses a line of a node; returns nil if it is addressed to another node.
  init?(_ line: RawSpan) throws(JSONError) {
    var scanner = JSONScanner(line)
    try scanner.beginObject()
    while let name = try scanner.nextName() {
      if scanner.matches(name, "dest") {
        guard scanner.matches(try scanner.string(), "c1") else { return nil }
      } else if scanner.matches(name, "body") {
        try readBody(&scanner, of: line)
      } else {
        try scanner.skipValue()
      }
    }
    try scanner.end()
  }

  private mutating func readBody(_ scanner: inout JSONScanner, of line: RawSpan) throws(JSONError) {
    try scanner.beginObject()
    while let name = try scanner.nextName() {
      if scanner.matches(name, "offset") {
        offset = try scanner.integer() as Int64
      } else if scanner.matches(name, "code") {
        error = (try scanner.integer(), "")
      } else if scanner.matches(name, "text") {
        error?.text = scanner.text(of: try scanner.string())
      } else if scanner.matches(name, "offsets") {
        try scanner.beginObject()
        while try scanner.nextName() != nil { offset = try scanner.integer() as Int64 }
      } else if scanner.matches(name, "msgs") {
        try scanner.beginObject()
        while try scanner.nextName() != nil { try readRecords(&scanner, of: line) }
      } else {
        try scanner.skipValue()
      }
    }
  }

  private mutating func readRecords(
    _ scanner: inout JSONScanner, of line: RawSpan
  ) throws(JSONError) {
    try scanner.beginArray()
    while try scanner.nextElement() {
      try scanner.beginArray()
      _ = try scanner.nextElement()
      let offset: Int64 = try scanner.integer()
      _ = try scanner.nextElement()
      var payload = JSONScanner(line, from: try scanner.string().slice.start)
      records.append(SeenRecord(offset: offset, value: Int(try payload.integer() as Int64)))
      _ = try scanner.nextElement()
    }
  }
}
