import FastJSON
import FastJSONCoding
import Testing

/// Errors name the value, its byte offset and the scanner's error kind.
@Suite struct DecodingErrorTests {
  private func expect(
    _ type: (some Decodable).Type, _ text: String, path: [String], _ description: String,
    cause: JSONError? = nil
  ) {
    let error = #expect(throws: DecodingError.self) {
      try FastJSONDecoder().decode(type, from: text)
    }
    let context = error?.kindAndContext.context
    #expect(context?.codingPath.map(\.stringValue) == path, "\(text)")
    #expect(context?.debugDescription == description)
    #expect(context?.underlyingError as? JSONError == cause, "\(text)")
  }

  @Test func anErrorNamesThePathAndTheByte() {
    expect(
      Node.self, #"{"name":"a","byName":{"x":{"name": 17,"byName":{}}}}"#,
      path: ["byName", "x", "name"], "expected String, found number at byte 35",
      cause: JSONError(.expectedString, at: 35))
    expect(
      [[Int]].self, #"[[1],[2,"a"]]"#, path: ["Index 1", "Index 1"],
      "expected Int, found string at byte 8", cause: JSONError(.expectedNumber, at: 8))
    expect(
      [Node].self, #"[{"name":"a","byName":{}}, {}]"#, path: ["Index 1"],
      #"no member "name" in the object at byte 27"#)
    expect(
      Flat.self, #"{"id":1,"place":{"coordinates":[1]}}"#,
      path: ["place", "coordinates", "Index 1"], "expected Double, but the array ends at byte 33")
    expect(
      [String: Int8].self, #"{"a": 1,"b":1000}"#, path: ["b"],
      "the number 1000 cannot be decoded as Int8: the number is out of range at byte 12",
      cause: JSONError(.numberOutOfRange, at: 12))
    let fraction = JSONError(.expectedInteger, at: 2)
    expect(
      Int.self, " 1.5", path: [], "the number 1.5 cannot be decoded as Int: \(fraction)",
      cause: fraction)
  }

  @Test func aMissingContainerAndAByteOrderMarkAreNamed() {
    expect(
      [String: [Int]].self, #"{"tags":null}"#, path: ["tags"],
      "expected an array, found null at byte 8", cause: JSONError(.expectedArray, at: 8))
    expect(
      Node.self, "\u{FEFF}{}", path: [],
      "expected UTF-8 without a byte-order mark, found a byte-order mark at byte 0",
      cause: JSONError(.expectedValue, at: 0))
  }

  @Test(arguments: [("[\n  {}]", 3), ("[\n {\"name\":1}]", 10), ("[\n,]", 1)])
  func anErrorHasALineAndAColumn(text: String, column: Int) {
    let error = #expect(throws: DecodingError.self) {
      try FastJSONDecoder().decode([Node].self, from: text.utf8)
    }
    #expect(error?.location(in: text.utf8) == JSONLocation(line: 2, column: column))
  }

  @Test func invalidJSONGivesTheScannersErrorEvenInUnusedMembers() {
    let comma = JSONError(.expectedValue, at: 5)
    expect([Int].self, "[1,2,]", path: [], "expected a value at byte 5", cause: comma)
    let zero = JSONError(.leadingZero, at: 7)
    expect(Nothing.self, #"{"a":[01]}"#, path: [], "\(zero)", cause: zero)
  }

  /// A type may catch an error and decode something else.
  @Test func anElementThatDoesNotFitStaysTheNextOne() throws {
    struct Lossy: Decodable {
      var numbers: [Int] = []
      var others: [String] = []

      init(from decoder: any Decoder) throws {
        var container = try decoder.unkeyedContainer()
        while !container.isAtEnd {
          let index = container.currentIndex
          if let number = try? container.decode(Int.self) {
            numbers.append(number)
          } else {
            #expect(container.currentIndex == index)
            others.append(try container.decode(String.self))
          }
        }
        #expect(container.currentIndex == container.count)
      }
    }
    let lossy = try FastJSONDecoder().decode(Lossy.self, from: #"[1,"a",2,"b"]"#)
    #expect(lossy.numbers == [1, 2])
    #expect(lossy.others == ["a", "b"])
  }

  @Test func anErrorAfterACaughtOneHasTheRightPath() {
    struct Careless: Decodable {
      init(from decoder: any Decoder) throws {
        let container = try decoder.container(keyedBy: Name.self)
        _ = try? container.decode(Node.self, forKey: "a")
        _ = try container.decode([[Int]].self, forKey: "b")
      }
    }
    expect(
      Careless.self, #"{"a":{"name":1},"b":[[1],[true]]}"#, path: ["b", "Index 1", "Index 0"],
      "expected Int, found boolean at byte 26", cause: JSONError(.expectedNumber, at: 26))
  }
}
