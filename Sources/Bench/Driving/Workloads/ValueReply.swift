import FastJSON

/// The name and form of the only value in a workload's replies.
protocol ReplyValueForm {
  static var name: StaticString { get }
  /// Whether Maelstrom requires the value to be an integer.
  static var isInteger: Bool { get }
  /// The types of the replies.
  static var kinds: [ReplyKind] { get }
}

/// The body of a reply with one value.
struct ValueReply<Form: ReplyValueForm>: ReplyBody {
  var format: ReplyFormat { ReplyFormat(Form.kinds, [(.value, "\(Form.name)")]) }

  /// The location of the value in the line; unused if it must be an integer.
  var value = JSONSlice(start: 0, end: 0)
  /// The value, if it must be an integer.
  var integer: Int64 = 0

  mutating func read(
    _ name: JSONString, _ scanner: inout JSONScanner, _ reader: ReplyReader
  ) throws(JSONError) -> (field: ReplyFields, isRight: Bool)? {
    guard scanner.matches(name, Form.name) else { return nil }
    if Form.isInteger {
      let number = try reader.readInteger(&scanner)
      integer = number ?? 0
      return (.value, number != nil)
    }
    value = try scanner.value()
    return (.value, true)
  }

  func difference(from body: [String: Any], in text: [UInt8], right: ReplyFields) -> String? {
    guard right.contains(.value) else { return nil }
    let name = "\(Form.name)"
    if Form.isInteger { return body[name] as? Int64 == integer ? nil : name }
    return SecondReading.isEqual(value, of: text, to: body[name]) ? nil : name
  }
}
