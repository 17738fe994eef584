import FastJSONCoding
import Testing

@Suite struct JSONLinesReaderTests {
  /// The values and errors of a text that arrives in pieces of one size.
  private func read(_ text: String, pieceSize: Int) -> [String] {
    var reader = JSONLinesReader(maximumLineByteCount: 12)
    var results: [String] = []
    func drain() {
      while true {
        do {
          guard let value = try reader.next() else { return }
          results.append("\(reader.lineNumber): \(value)")
        } catch {
          results.append("\(error)")
        }
      }
    }
    let bytes = Array(text.utf8)
    for start in stride(from: 0, to: bytes.count, by: pieceSize) {
      reader.append(bytes[start...].prefix(pieceSize))
      drain()
    }
    reader.finish()
    drain()
    return results
  }

  @Test(
    arguments: [
      ("", []), ("\n \t\r\n\r", []), ("1\n", ["1: 1"]),
      ("{\"é\":1}\r\n\r\n[2]\n  \n\"日\"", [#"1: {"é":1}"#, "3: [2]", #"5: "日""#]),
      (
        "[\"é\",]\n1 2\n3",
        [
          "line 1, column 6: expected a value at byte 6",
          "line 2, column 3: something follows the value at byte 2", "3: 3",
        ]
      ),
      (
        "123456789012\n1234567890123456789012345678901\n4\n1234567890123",
        [
          "1: 123456789012", "line 2: the line is longer than 12 bytes", "3: 4",
          "line 4: the line is longer than 12 bytes",
        ]
      ),
      ("[\0]\0", ["line 1, column 2: expected UTF-8, found UTF-16 at byte 1"]),
    ] as [(String, [String])])
  func theSizeOfThePiecesDoesNotMatter(text: String, expected: [String]) {
    for size in 1...max(1, text.utf8.count) { #expect(read(text, pieceSize: size) == expected) }
  }

  @Test func aLongLineIsRefusedBeforeItEnds() {
    var reader = JSONLinesReader(maximumLineByteCount: 3)
    reader.append("1234".utf8)
    #expect(throws: JSONLinesError.self) { try reader.next() }
  }

  @Test func linesAreDecodedAndALineThatDoesNotFitIsConsumed() throws {
    var reader = JSONLinesReader()
    reader.append("[1]\n[2,true]\n[3]\n[4".utf8)
    #expect(try reader.next([Int].self) == [1])
    let error = #expect(throws: JSONLinesError.self) { try reader.next([Int].self) }
    #expect(error?.description == "line 2, column 4: expected Int, found boolean at byte 3")
    #expect(try reader.next([Int].self) == [3])
    #expect(try reader.next([Int].self) == nil)
  }

  @Test func anErrorWithoutAColumnNamesItsCodingPath() {
    enum State: String, Decodable { case open }
    func description(_ line: String, as type: (some Decodable).Type) -> String? {
      var reader = JSONLinesReader()
      reader.append("\(line)\n".utf8)
      return #expect(throws: JSONLinesError.self) { _ = try reader.next(type) }?.description
    }
    let cause = "Cannot initialize State from invalid String value x"
    #expect(
      description(#"{"doors":[{},{"after":"x"}]}"#, as: [String: [[String: State]]].self)
        == "line 1, at .doors[1].after: \(cause)")
    #expect(description(#"{"7":"x"}"#, as: [Int: State].self) == "line 1, at .7: \(cause)")
    #expect(
      description(#"{"a\n":"x"}"#, as: [String: State].self) == #"line 1, at ["a\n"]: \#(cause)"#)
    #expect(description(#""x""#, as: State.self) == "line 1: \(cause)")
    #expect(
      description("[7]", as: [State].self)
        == "line 1, column 2: expected String, found number at byte 1")
  }
}
