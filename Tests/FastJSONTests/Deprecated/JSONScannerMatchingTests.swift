import FastJSON
import Testing

/// Programs that use the deprecated matching methods of the scanner keep working.
@Suite struct JSONScannerMatchingTests {
  private static let lines = [
    #"{"id":7,"src":"c1","dest":"n0","body":{"key":"k","offset":5,"value":[1,{"a":null}]}}"#,
    #"{"id":12,"src":"c22","dest":"n0","body":{"key":"longer than a word","offset":123456789,"value":true}}"#,
  ]

  /// The id, source, key, offset and value of a line; nil on a mismatch.
  @available(*, deprecated)
  private static func read(
    _ line: [UInt8], _ idShape: inout PlainShape, _ destinationShape: inout PlainShape
  ) throws -> [String]? {
    func text(_ slice: JSONSlice) -> String {
      String(decoding: line[slice.start..<slice.end], as: UTF8.self)
    }
    var scanner = JSONScanner(line.span.bytes)
    guard scanner.isNext("{"), scanner.advance(over: #"{"id":"#),
      let id = scanner.plainDigits(&idShape), scanner.advance(over: #","src":""#),
      let source = scanner.plainString(before: #"","dest":""#),
      scanner.plainString(&destinationShape, before: #"","body":{""#) != nil,
      scanner.advance(over: #"key":""#), let key = scanner.plainString(),
      scanner.advance(over: #",""#), let offset = scanner.plainMember(),
      scanner.advance(over: #","value":"#)
    else {
      scanner.move(to: 0)
      try scanner.skipValue()
      return nil
    }
    let value = try scanner.value()
    guard scanner.advance(over: "}}") else { return nil }
    try scanner.end()
    return [text(id), text(source), text(key), "\(offset.value)", text(value)]
  }

  private protocol Program { static func run() throws }

  /// Deprecated code may call other deprecated code without a warning.
  ///
  /// The test calls it through a protocol, which avoids the warning there too.
  private enum OldProgram: Program {
    @available(*, deprecated)
    static func run() throws {
      var id = PlainShape()
      var destination = PlainShape()
      let found = try lines.map { try read(Array($0.utf8), &id, &destination) }
      #expect(found[0] == ["7", "c1", "k", "5", #"[1,{"a":null}]"#])
      #expect(found[1] == ["12", "c22", "longer than a word", "123456789", "true"])
      #expect(try read(Array(#"{"src":"c1","id":7}"#.utf8), &id, &destination) == nil)
    }
  }

  @Test func aProgramWrittenWithPlainShapeWorks() throws {
    let program: any Program.Type = OldProgram.self
    try program.run()
  }
}
