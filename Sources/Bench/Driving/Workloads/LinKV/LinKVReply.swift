import FastJSON

/// The body of a lin-kv reply: the value of a `read_ok`.
struct LinKVReply: ReplyBody {
  var format: ReplyFormat { ReplyFormat([.readOK, .writeOK, .casOK], [(.value, "value")]) }

  var value = WireNumber.null

  mutating func read(
    _ name: JSONString, _ scanner: inout JSONScanner, _ reader: ReplyReader
  ) throws(JSONError) -> (field: ReplyFields, isRight: Bool)? {
    guard scanner.matches(name, "value") else { return nil }
    value = WireNumber(of: try scanner.value(), in: scanner.bytes)
    return (.value, true)
  }

  func difference(from body: [String: Any], in text: [UInt8], right: ReplyFields) -> String? {
    guard right.contains(.value), let theirs = body["value"] else { return nil }
    return value.isEqual(to: theirs, in: text) ? nil : "value"
  }
}
